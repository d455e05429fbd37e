/**
 * What all tests of the lab are made of. Begin with {@code ReplicaGroup} for servers, and with {@code ClerkBench} for
 * clerks. The given Raft, {@code RaftServer}, belongs to this package too; it comes compiled, in the contract's jar.
 */
package dev.assay.labs.raftkv.testbed;
