package dev.assay.labs.raftlog;

import dev.assay.kit.Node;
import java.util.Set;

/**
 * A Raft server: elections, the log, snapshots. You write {@code RaftServer implements RaftNode}.
 *
 * <p><b>Elections</b> work in the skeleton; you may put your own in their place. Whatever arrives with a higher term
 * than yours makes you a follower in that term; only pre-votes change nobody's term. One vote a term, and none for a
 * candidate whose log is older than yours. The term and the vote that a message tells of are on the disk before it
 * leaves. Election timeouts lie within 150 to 1,000 ms, and one is running whenever you do not lead. Who has heard its
 * leader within the shortest one may ignore vote requests. After a boot a server is a follower, also in a term that it
 * has led, and only a leader sends entries or snapshots.
 *
 * <p><b>Following.</b> The log is what the disk has. A request of an older term is refused, and changes nothing, not
 * even the election timer. An {@link AppendEntries} is refused too if its {@code prevLogIndex} and {@code prevLogTerm}
 * are not those of an entry of yours (index 0, and all entries that your snapshot stands for, count as equal). It comes
 * from your leader nevertheless: it makes a candidate a follower, and arms the election timer. Of a request that you
 * accept, delete an entry only if the request has another term for its index, then also all that follow it; whatever
 * else you have stays, for requests may arrive late. What an answer says to be in your log is on the disk before the
 * answer leaves.
 *
 * <p><b>Leading.</b> A leader never deletes an entry. It sends each follower what the follower lacks until it is
 * answered. When it sends is up to you: at once, or with the next heartbeat, which is also soon enough to repeat what
 * has had no answer. An answer counts only in the term that it carries, and may come late or twice. A new leader may
 * append an entry with an empty command, which is applied like any other. It need not: no test waits for entries of
 * older terms without bringing a new command.
 *
 * <p><b>Committing.</b> An entry is committed when it is on the disks of a majority and has the leader's own term, and
 * then so is all before it. The leader's own disk counts, and in a cluster of one it is the majority. Entries of older
 * terms are never committed by counting alone. A leader may count at each answer, or only at each heartbeat. A follower
 * learns from {@code leaderCommit} what is committed, but only as far as that same request has shown both logs to be
 * equal.
 *
 * <p><b>The state machine</b> gets each committed entry once in every life of the server, in the order of the log,
 * within 20 ms after the server knows that it is committed. After a boot it begins with the snapshot, if there is one:
 * restore it in {@code start}, and take its index for the {@code commitIndex}. The entries after it wait until they are
 * known to be committed again. The {@code commitIndex} of {@link #status} never falls while a server runs.
 *
 * <p><b>Snapshots.</b> After {@link #compact} the log no longer has the entries that the snapshot stands for; you may
 * stay one call behind, for the sake of slow followers. A follower whose next entry is gone gets the snapshot. An
 * {@link InstallSnapshot} of your term comes from your leader, just as an {@link AppendEntries} does. If it goes beyond
 * your {@code commitIndex}, save it, restore it, and take its index for committed. Who gets one that is older than what
 * is committed there changes nothing, and needs nothing of one that ends just there. All three get the same answer.
 *
 * <p><b>Limits.</b> Answers leave within 20 ms. Peace is when all servers run, reach each other and have a leader. A
 * command that comes in peace is with every state machine within one second. While no command comes, a leader sends
 * each follower at most 10.5 messages a second, and nobody writes to a disk. Commands that come one after the other are
 * sent to each healthy follower once; a heartbeat may repeat what is under way, up to twice the characters in all.
 * Twelve commands that come together cost at most 36 requests for each follower. A leader finds the place where a
 * follower's log parts from its own with at most eight refusals, if that is up to 90 entries and four terms back.
 * Three servers that boot together elect a leader with at most 60 messages. In a cluster of five, repairing two logs
 * with fifty wrong entries each takes at most 400 messages, an election included. If {@link #compact} is called every
 * ten entries, a log whose entries are all applied has at most 60.
 */
public interface RaftNode extends Node<RaftMessage, RaftContext> {
    /** No server: nobody has the vote. */
    int NONE = -1;

    /**
     * What the server believes about itself right now. It must not change anything; the tests call it after every
     * event.
     *
     * @return never null
     */
    RaftStatus status();

    /**
     * A client brings a command. A leader puts it at the end of its log and says where; it does not wait until the
     * entry is committed, and does not look whether it has had the same command before. Anybody else refuses. A handler
     * like the others: it may send, save and crash.
     *
     * @param command what the state machine is to do; neither null nor empty
     * @return never null
     */
    Submitted submit(String command);

    /**
     * The state machine brings its state, so that the log need not be kept for ever. A handler like the others.
     *
     * @param index the last entry that the state knows; it has been applied, and may be older than your snapshot or
     *     the very entry that your snapshot ends with: then there is nothing to do
     * @param state the state after that entry
     */
    void compact(long index, String state);

    /**
     * Optional: a client reads. The answer, {@link RaftContext#answerRead}, has to know every command that was applied
     * anywhere before the read came; a server that cannot promise that gives none.
     *
     * @param id tells the read from others
     */
    default void read(long id) {}

    /**
     * Optional: the leader shall hand over to another server, whose log it completes first.
     *
     * @param to the server that is to lead
     */
    default void transferLeadership(int to) {}

    /**
     * Optional: from now on only these servers count, for votes and for commits. A leader puts the change into its log.
     *
     * @param members ids of servers, at least one; they differ from the members so far by one server
     * @return as {@link #submit} does
     */
    default Submitted changeMembers(Set<Integer> members) {
        return Submitted.refused(status().term());
    }
}
