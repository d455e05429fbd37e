package dev.assay.labs.paxos;

import java.util.Map;

/**
 * A server's disk, which survives crashes. It holds the server's promise, its votes and the commands that it has
 * applied. Slots count from 1.
 *
 * <p>Each write is atomic and is an outside effect: a crash can happen between any two writes or sends. The tests never
 * read your messages. Instead, they check the rules below on every write, against the disks of all servers. A broken
 * rule or an invalid argument fails the test.
 *
 * <p>A <em>majority</em> is more than half of all servers. A command is <em>chosen</em> for a slot once a majority has
 * voted for it there in one and the same ballot.
 *
 * <p>Conventions: even the lowest ballot runs phase one, although it has no votes to recover.
 */
public interface Stable {
    /** The ballot of the last {@link #promise}, or {@link Ballot#NONE}. */
    Ballot promised();

    /**
     * Promises to vote in no lower ballot. A promise never decreases, but you may write the same one again.
     *
     * @param ballot not null
     */
    void promise(Ballot ballot);

    /**
     * The latest vote for each slot that has one and is not discarded. Applying a slot does not remove its vote.
     *
     * @param fromSlot the lowest slot of interest; any number is allowed
     * @return an unmodifiable copy that iterates in the order of the slots
     */
    Map<Long, Vote> votes(long fromSlot);

    /**
     * Votes for a command, and replaces this server's earlier vote for the slot. A vote for a discarded slot is not
     * stored. These rules apply:
     *
     * <ul>
     *   <li>A server votes only in the ballot that its disk has promised. For a higher ballot, promise it first.
     *   <li>Nobody votes in a ballot before a majority has promised that ballot or a higher one.
     *   <li>The command is one that a client has submitted, unchanged, or {@link Vote#NO_OP}.
     *   <li>All votes for one slot in one ballot have the same command, even if the leader restarts in between.
     *   <li>No other command is chosen for the slot in a lower ballot, or can still be chosen there. A ballot can still
     *       get the votes of all servers that have promised nothing higher.
     * </ul>
     *
     * <p>The last two rules no longer apply to a slot that all servers have applied. If you learn from another server
     * that a command is chosen, apply it, but do not store it as a vote.
     *
     * @param slot at least 1
     * @param vote not null
     */
    void accept(long slot, Vote vote);

    /** The last slot that this server has applied, or 0. */
    long applied();

    /**
     * The command that this server has applied in a slot.
     *
     * @param slot greater than {@link #discarded} and at most {@link #applied}
     */
    String command(long slot);

    /**
     * Executes a command and records it in the log. Slots are applied in order and once each, no-ops included. A restart
     * does not undo this. The command must be chosen for that slot, but this server need not have voted for it.
     *
     * @param slot must be {@code applied() + 1}
     * @param command not null
     */
    void apply(long slot, String command);

    /** The last slot that this server has discarded, or 0. */
    long discarded();

    /**
     * Deletes the votes and commands of all slots up to and including this one. A server may discard only slots that all
     * servers have applied, including servers that are down.
     *
     * @param upTo nothing changes if it is at most {@link #discarded}
     */
    void discard(long upTo);
}
