/**
 * The contract of the lab "consistent hashing": the interfaces that students implement, and a shared hash function. It
 * is published to students, so it must contain no tests or solutions.
 */
package dev.assay.labs.hashing;
