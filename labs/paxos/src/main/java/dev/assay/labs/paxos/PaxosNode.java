package dev.assay.labs.paxos;

import dev.assay.kit.Node;

/**
 * One server of a Multi-Paxos cluster (Lamport, "Paxos Made Simple", section 3). It is proposer, acceptor and learner.
 * Together, the 1 to 7 servers put clients' commands into numbered slots, one command per slot, and every server
 * applies the same commands in the same order. You design the messages and the timers.
 *
 * <p><b>Safety.</b> The rules in {@link Stable} must hold at all times. Messages may be lost, delayed, reordered and
 * duplicated, and any message may arrive again at any later time, even after restarts. Timers may expire late. Any
 * server may crash and restart.
 *
 * <p><b>Progress.</b> A group of servers is <em>connected</em> if they all run, their timers are on time, every message
 * between them arrives within 10 ms, and no message from outside the group or from earlier faults reaches them.
 * In a connected majority, whatever happened before:
 *
 * <ul>
 *   <li>Every member applies a command that a client waits for within the time limit, even if that command was
 *       offered or proposed in vain before.
 *   <li>Every member applies the slots that another member has applied within the time limit, even if no more commands
 *       arrive.
 * </ul>
 *
 * <p><b>Garbage collection.</b> While all servers are connected, each server discards the slots that all have applied,
 * even if no more commands arrive.
 *
 * <p><b>Steady state.</b> Once all servers have applied a command and have then stayed connected for 5 s, the leader
 * stays until the next fault. No server promises a higher ballot, and the leader works on many slots at once.
 *
 * <p>Limits: the time limit is 5 s, plus 25 ms for each slot that has a vote and that a member has yet to apply. To meet
 * it, replace a silent leader after about 1 s at most. In the steady state, n servers send at most 15 n messages per
 * command. If clients then submit up to 50 commands at once, each is applied by some server within 500 ms.
 *
 * <p>Conventions: a slot is discarded within 5 s after all servers have applied it. Heartbeats and other periodic
 * traffic add at most 100 n (n - 1) messages per second in the steady state.
 */
public interface PaxosNode extends Node<Record, PaxosContext> {
    /**
     * A client offers a command. This is a handler like {@link #receive}.
     *
     * <p>A client that waits for its command offers it to every running server every 100 ms, until some server has
     * applied it. A server that does not lead may therefore ignore it. Other clients offer a command only once, and then
     * it may be lost. An offer may arrive late, after its command was applied. A command may be chosen for several slots;
     * you do not have to detect duplicates. A new leader recovers such a command in each of its slots.
     *
     * @param command any string except null and {@link Vote#NO_OP}; different commands are different strings
     */
    void submit(String command);

    /**
     * Whether this server has completed phase one and believes that it leads. Traces show the answer, and no test judges
     * it. The tests call this after every handler, so it must not throw or change anything.
     */
    boolean isLeader();
}
