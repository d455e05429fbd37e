package dev.assay.labs.raftkv;

import java.util.Optional;

/**
 * What a {@link RaftReplica} can do, while one of its handlers runs. A crash can strike between any two calls.
 *
 * <p>Entries and snapshots are records of your choice. They may hold commands, answers, the machine's snapshots,
 * primitives, strings, enums, other records, and collections of these that are declared as {@code List}, {@code Set} or
 * {@code Map}. They are copied at once, and the collections of a copy cannot be changed. A null argument fails the run.
 *
 * @param <A> the machine's answers
 */
public interface ReplicaContext<A> {
    /**
     * Puts an entry into the log, if this server leads. It does not wait: the entry may be committed later, by this
     * leader or by another one, or never.
     *
     * @return the entry's position; empty if this server does not lead, in which case nothing has happened
     */
    Optional<LogPosition> submit(Record entry);

    /** Replies to a request that waits at this replica; a reply to any other fails the run. */
    void reply(int client, long id, ServerReply<A> reply);

    /**
     * Saves a snapshot, and lets Raft drop the entries that it covers. Nothing is saved if the server has a snapshot of
     * this index or of a later one.
     *
     * @param index at most that of the last entry or snapshot that this replica was given; a later one fails the run
     * @param snapshot the state after exactly the entries up to this index
     */
    void compact(long index, Record snapshot);
}
