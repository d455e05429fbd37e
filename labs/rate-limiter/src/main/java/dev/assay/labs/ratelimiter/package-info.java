/**
 * The contract of the lab "rate limiter": the interfaces that students implement, from six algorithms to a limiter that
 * many machines share. It is published to students, so it must contain no tests or solutions. Times are milliseconds
 * everywhere.
 */
package dev.assay.labs.ratelimiter;
