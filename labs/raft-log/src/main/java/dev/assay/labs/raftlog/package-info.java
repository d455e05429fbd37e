/**
 * The contract of the Raft log replication lab: the messages, the server's interface, its disk and its state machine.
 * It is published to students unchanged. Elections work as in the Raft leader election lab.
 */
package dev.assay.labs.raftlog;
