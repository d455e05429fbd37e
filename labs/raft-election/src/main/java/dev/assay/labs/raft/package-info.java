/**
 * The contract of the Raft leader election lab: the messages, the server's interface and its disk. It is published to
 * students unchanged. Log replication and snapshots are in the next lab.
 */
package dev.assay.labs.raft;
