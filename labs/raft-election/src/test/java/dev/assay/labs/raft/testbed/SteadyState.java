package dev.assay.labs.raft.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.Arrays;

/** While a leader has a majority, it keeps its term, sends few messages, and no server writes to its disk. */
public final class SteadyState {
    private static final int TOLERATED_MESSAGES_PER_SECOND = 35;

    /** Leaves room for a leader of five that saves at every heartbeat and every reply. */
    private static final int TOLERATED_WRITES_PER_SECOND = 100;

    private SteadyState() {}

    /** Watches a booted cluster of at least five servers for a minute; two followers crash in the last ten seconds. */
    public static void require(RaftCluster cluster) {
        cluster.awaitLeader("all servers booted");
        cluster.runFor(2_000);
        int leader = cluster.awaitLeader("two idle seconds");
        int[] followers = cluster.allBut(leader);
        int[] messages = new int[cluster.size()];
        cluster.world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                messages[to] += from == leader ? 1 : 0;
            }
        });
        int[] writes = writes(cluster);
        for (int window = 0; window < 6; window++) {
            Arrays.fill(messages, 0);
            if (window == 4) { // a heartbeat may be as late as the contract leaves room for
                cluster.links(LinkOptions.delay(0, 45_000));
            } else if (window == 5) { // two followers that do not answer need no more heartbeats than others
                cluster.world().crash(followers[0]);
                cluster.world().crash(followers[1]);
            }
            int[] alive = window == 5 ? cluster.allBut(followers[0], followers[1]) : cluster.everybody();
            cluster.requireCalm(leader, 10_000, "of an idle cluster", alive);
            for (int to : followers) {
                requireFewMessages(leader, messages[to], 10, 0);
            }
        }
        int[] after = writes(cluster);
        for (int id = 0; id < cluster.size(); id++) {
            requireNoWrites(id, after[id] - writes[id], 60);
        }
    }

    /**
     * Checks how many messages an idle leader sent to one follower.
     *
     * @param slack additional messages to allow, for a period too short to measure a rate exactly
     */
    public static void requireFewMessages(int leader, long messages, int seconds, int slack) {
        long limit = 105L * seconds / 10 + slack;
        if (Conventions.exceeds(messages, limit, (long) TOLERATED_MESSAGES_PER_SECOND * seconds + slack)) {
            throw Violation.of(
                            "M10",
                            "A leader sent a follower more than 10.5 messages a second while nothing changed.",
                            "S" + leader + " leads and sent one follower " + messages + " messages in " + seconds
                                    + " idle seconds. The limit is " + limit + ".")
                    .withHint("Send heartbeats from one timer, at an interval of 100 ms or more. A follower that"
                            + " does not reply needs no additional ones.")
                    .about("S" + leader);
        }
    }

    /** Checks how often a server wrote to its disk in a period in which its term and vote did not change. */
    public static void requireNoWrites(int id, int writes, int seconds) {
        if (Conventions.exceeds(writes, 0, (long) TOLERATED_WRITES_PER_SECOND * seconds)) {
            throw Violation.of(
                            "M10",
                            "A server wrote to its disk while neither its term nor its vote changed.",
                            "S" + id + " wrote to its disk while neither its term nor its vote changed (writes: "
                                    + writes + ").")
                    .withHint("Save only when the term or the vote has changed, not for every heartbeat or timer.")
                    .about("S" + id);
        }
    }

    private static int[] writes(RaftCluster cluster) {
        return Arrays.stream(cluster.everybody())
                .map(id -> cluster.disk(id).writes())
                .toArray();
    }
}
