package dev.assay.labs.raftlog;

import dev.assay.kit.Node;
import java.util.Set;

/**
 * A Raft server: elections, the log, snapshots. You write {@code RaftServer implements RaftNode}.
 *
 * <p><b>Elections</b> already work in the skeleton; you may replace them with your own. Any message with a higher term
 * than yours makes you a follower in that term. Ignore an {@link Extension}, including its term, unless you implement
 * its optional feature. A server has one vote per term, and never votes for a candidate whose log is older than its
 * own. The term and the vote that a message reveals must be on disk before the message is sent. The election timer is
 * running whenever you do not lead. After a boot a server is a follower, even in a term that it has led, and only a
 * leader sends entries or snapshots. As in Figure 2 of the Raft paper, each campaign increments the term by one, and a
 * candidate becomes leader as soon as a majority has voted for it. A save never lowers the term, and never clears or
 * changes the vote within its term.
 *
 * <p><b>Following.</b> Your log is the one on your disk. A request of an older term is refused, and changes nothing,
 * not even the election timer. An {@link AppendEntries} is also refused if its {@code prevLogIndex} and
 * {@code prevLogTerm} are not those of an entry of yours (index 0, and all entries that your snapshot covers, count as
 * matching). Such a request still comes from your leader, so it makes a candidate a follower, and arms the election
 * timer. When you accept a request, delete an entry only if the request has a different term at its index, and then
 * delete all later entries too. Keep all other entries, because requests may arrive late. Entries that your answer
 * acknowledges must be on disk before the answer is sent.
 *
 * <p><b>Leading.</b> A leader never deletes an entry. It keeps sending each follower the entries that the follower
 * lacks until it gets an answer. You may send them at once or with the next heartbeat, which is also soon enough for
 * resending unanswered entries. An answer counts only in the term that it carries, and may come late or twice. A new
 * leader may append an entry with an empty command, which is applied like any other. Without one, entries of older
 * terms wait for the next command.
 *
 * <p><b>Committing.</b> An entry is committed when it is on the disks of a majority and has the leader's own term. All
 * entries before it are then committed too. The leader's own disk counts, and in a cluster of one it is the majority.
 * Entries of older terms are never committed by counting alone. A leader may count at each answer, or only at each
 * heartbeat. A follower learns from {@code leaderCommit} what is committed, but only as far as that same request has
 * shown both logs to be equal.
 *
 * <p><b>The state machine</b> gets each committed entry once in every incarnation of the server (from a boot to the
 * next crash), in the order of the log. After a boot it begins with the snapshot, if there is one: restore it in
 * {@code start}, and use its index as the {@code commitIndex}. The entries after it wait until they are known to be
 * committed again. The {@code commitIndex} of {@link #status} never decreases while a server runs.
 *
 * <p><b>Snapshots.</b> After {@link #compact} the log no longer has the entries that the snapshot covers. To help slow
 * followers, you may lag behind these calls. A follower whose next entry is gone gets the snapshot. An
 * {@link InstallSnapshot} of your term comes from your leader, just as an {@link AppendEntries} does. If it goes beyond
 * your {@code commitIndex}, save it, restore it, and treat its index as committed. If it ends before your
 * {@code commitIndex}, change nothing. If it ends exactly there, you do not need it. Send the same answer in all three
 * cases.
 *
 * <p><b>Limits:</b> Election timeouts are between 150 and 1,000 ms, and answers are sent within 20 ms. In a
 * <em>healthy</em> cluster, whose servers all run, reach each other and have a leader, a command reaches every state
 * machine within one second. Twelve commands that come together cost at most 36 requests for each follower. A leader
 * finds a divergence of up to 90 entries and four terms with at most eight refusals. Three servers elect their first
 * leader with at most 60 messages. Five servers need at most 400 for an election and the repair of two logs with fifty
 * wrong entries each. If {@link #compact} is called every ten entries, a log whose entries are all applied has at most
 * 60 entries.
 *
 * <p><b>Conventions:</b> An entry is applied within 20 ms after the server knows that it is committed. Commands that
 * come one after the other are sent to each healthy follower at most twice on average. While no command comes, a leader
 * sends each follower at most 10.5 messages a second, and no server writes to its disk. The snapshot lags at
 * most one {@code compact} call behind. A {@link RequestVote} or {@link InstallSnapshot} of an older term is answered.
 */
public interface RaftNode extends Node<RaftMessage, RaftContext> {
    /** The value of {@code votedFor} when the server has not voted. */
    int NONE = -1;

    /**
     * What the server believes about itself right now. It must not change anything; the tests call it after every
     * event.
     *
     * @return never null
     */
    RaftStatus status();

    /**
     * Handles a client's command. A leader appends it to its log and returns its index. It does not wait until the
     * entry is committed, and does not check whether it has seen the same command before. Any other server refuses.
     * This is a handler like the others: it may send, save and crash.
     *
     * @param command what the state machine is to do; neither null nor empty
     * @return never null
     */
    Submitted submit(String command);

    /**
     * Offers the state machine's state as a snapshot, so that the log does not have to be kept forever. This is a
     * handler like the others.
     *
     * @param index the last entry that the state includes, which has been applied. If it is not beyond the end of your
     *     current snapshot, there is nothing to do
     * @param state the state after that entry
     */
    void compact(long index, String state);

    /**
     * Optional: handles a client's read. The answer, {@link RaftContext#answerRead}, must reflect every command that
     * was applied on any server before the read arrived. A server that cannot guarantee this does not answer.
     *
     * @param id identifies the read
     */
    default void read(long id) {}

    /**
     * Optional: asks the leader to hand over to another server, after bringing that server's log up to date.
     *
     * @param to the server that is to lead
     */
    default void transferLeadership(int to) {}

    /**
     * Optional: from now on only these servers count, for votes and for commits. A leader puts the change into its log.
     *
     * @param members ids of servers, at least one; they differ from the current members by one server
     * @return as {@link #submit} does
     */
    default Submitted changeMembers(Set<Integer> members) {
        return Submitted.refused(status().term());
    }
}
