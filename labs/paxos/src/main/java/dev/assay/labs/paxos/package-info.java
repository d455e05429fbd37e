/**
 * The contract of the Multi-Paxos lab: the server's interface and its disk. It has no messages, because students design
 * their own. Start with {@link dev.assay.labs.paxos.PaxosNode}.
 */
package dev.assay.labs.paxos;
