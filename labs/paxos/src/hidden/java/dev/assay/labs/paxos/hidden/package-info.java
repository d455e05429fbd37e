/**
 * The tests that grade the lab. They are never published. They reach a solution only through the contract and the
 * testbed, and never read its messages.
 */
package dev.assay.labs.paxos.hidden;
