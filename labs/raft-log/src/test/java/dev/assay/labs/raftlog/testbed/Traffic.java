package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Counts what the servers of a cluster send, and checks it against the limits in {@code RaftNode}. */
public final class Traffic {
    private static final int MAX_REFUSALS = 8;
    private static final int TOLERATED_IDLE_REQUESTS = 260;
    private static final int TOLERATED_IDLE_WRITES = 1_000;

    private final RaftCluster cluster;
    private long messages;
    private final long[] charactersTo;
    private long refusals;

    /** Counts from now on. */
    public Traffic(RaftCluster cluster) {
        this.cluster = cluster;
        this.charactersTo = new long[cluster.size()];
        cluster.world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                messages++;
                if (message instanceof AppendEntries request) {
                    request.entries()
                            .forEach(
                                    entry -> charactersTo[to] += entry.command().length());
                } else if (message instanceof AppendEntriesReply reply && !reply.success()) {
                    refusals++;
                }
            }
        });
    }

    /** Starts counting from zero. */
    public void reset() {
        messages = 0;
        Arrays.fill(charactersTo, 0);
        refusals = 0;
    }

    /**
     * Limits the number of messages.
     *
     * @param what a string constant that says what they were sent for
     */
    public void requireMessages(long limit, String what) {
        requireMessages(limit, limit, what);
    }

    private void requireMessages(long limit, long toleratedLimit, String what) {
        if (Conventions.exceeds(messages, limit, toleratedLimit)) {
            throw Violation.of(
                    "M10",
                    FixedText.of("The servers sent more messages for ", what, " than the contract allows."),
                    "The servers sent " + messages + " messages for " + what + ". The limit is " + limit + ".");
        }
    }

    /** Requires that commands of this total length were sent to each follower at most twice. */
    public void requireSentOnce(long commandCharacters) {
        long limit = 2 * commandCharacters * (cluster.size() - 1);
        long characters = Arrays.stream(charactersTo).sum();
        boolean floodsFollower = Arrays.stream(charactersTo).anyMatch(sent -> sent > commandCharacters * 7 / 2);
        if (characters > limit && (floodsFollower || Conventions.areEnforced())) {
            throw Violation.of(
                    "M10",
                    "A leader sent its healthy followers more than twice the characters of the submitted commands.",
                    "The leader sent " + characters + " characters of commands to replicate " + commandCharacters
                            + " characters. The limit is " + limit + ", which is twice for each follower.");
        }
    }

    /** Requires that one follower's log was repaired with at most eight refusals. */
    public void requireFewRefusals() {
        if (refusals > MAX_REFUSALS) {
            throw Violation.of(
                            "M10",
                            "A leader needed more than eight refusals to find where a follower's log differs from its own.",
                            "A follower refused " + refusals
                                    + " requests before the leader found where their logs diverge." + " The limit is "
                                    + MAX_REFUSALS + ".")
                    .withHint("Do not go back one entry at a time. Let the rejection name the index at which the"
                            + " conflicting term starts, or the end of the follower's log, and continue from there.");
        }
    }

    /** Lets ten seconds pass without a command, and requires that there are only heartbeats and their answers. */
    public void requireQuiet() {
        reset();
        int writes = writes();
        cluster.runFor(10_000);
        long directions = 2L * (cluster.size() - 1);
        requireMessages(directions * 105, directions * TOLERATED_IDLE_REQUESTS, "ten idle seconds");
        Require.that(
                "M10",
                !Conventions.exceeds(writes() - writes, 0, (long) TOLERATED_IDLE_WRITES * cluster.size()),
                "A server wrote to its disk while nothing changed.");
    }

    private int writes() {
        return IntStream.of(cluster.everybody())
                .map(id -> cluster.disk(id).writes())
                .sum();
    }
}
