package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.stream.IntStream;

/** Counts what the servers of a cluster send, and checks it against the limits in {@code RaftNode}. */
public final class Traffic {
    private static final int MAX_REFUSALS = 8;

    private final RaftCluster cluster;
    private long messages;
    private long characters;
    private long refusals;

    /** Counts from now on. */
    public Traffic(RaftCluster cluster) {
        this.cluster = cluster;
        cluster.world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                messages++;
                if (message instanceof AppendEntries request) {
                    request.entries()
                            .forEach(entry -> characters += entry.command().length());
                } else if (message instanceof AppendEntriesReply reply && !reply.success()) {
                    refusals++;
                }
            }
        });
    }

    /** Starts counting from zero. */
    public void reset() {
        messages = 0;
        characters = 0;
        refusals = 0;
    }

    /**
     * Limits the number of messages.
     *
     * @param what a string constant that says what they were sent for
     */
    public void requireMessages(long limit, String what) {
        if (messages > limit) {
            throw Violation.of(
                    "M10",
                    FixedText.of("The servers sent more messages for ", what, " than the contract allows."),
                    "The servers sent " + messages + " messages for " + what + ". The limit is " + limit + ".");
        }
    }

    /** Requires that commands of this total length were sent to each follower at most twice. */
    public void requireSentOnce(long commandCharacters) {
        long limit = 2 * commandCharacters * (cluster.size() - 1);
        if (characters > limit) {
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
                    "A follower refused " + refusals + " requests before the leader found where their logs diverge."
                            + " The limit is " + MAX_REFUSALS + ".");
        }
    }

    /** Lets ten seconds pass without a command, and requires that there are only heartbeats and their answers. */
    public void requireQuiet() {
        reset();
        int writes = writes();
        cluster.runFor(10_000);
        requireMessages(2L * 105 * (cluster.size() - 1), "ten idle seconds");
        Require.that("M10", writes == writes(), "A server wrote to its disk while nothing changed.");
    }

    private int writes() {
        return IntStream.of(cluster.everybody())
                .map(id -> cluster.disk(id).writes())
                .sum();
    }
}
