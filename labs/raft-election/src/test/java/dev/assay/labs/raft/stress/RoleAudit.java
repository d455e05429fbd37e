package dev.assay.labs.raft.stress;

import dev.assay.exam.Require;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.Role;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.labs.raft.testbed.Situation;
import dev.assay.labs.raft.testbed.SteadyState;
import java.util.Arrays;

/** Ends a history on a bench: whatever happened before, the server must follow, campaign and lead as if it were new. */
final class RoleAudit {
    private RoleAudit() {}

    /** Heartbeats keep the server quiet, and cause no more saves after the first. */
    static void follow(Bench bench, int leader, long term) {
        bench.deliver(leader, new AppendEntries(term)).runFor(100);
        int writes = bench.cluster().disk(0).writes();
        for (int beat = 0; beat < 12; beat++) {
            bench.deliver(leader, new AppendEntries(term)).runFor(100);
        }
        bench.requireRole(Role.FOLLOWER, term, "its leader sends a heartbeat every 100 ms");
        SteadyState.requireNoWrites(0, bench.cluster().disk(0).writes() - writes, 1);
    }

    /** A leader whose heartbeats only a bare majority answers keeps its term, and keeps a steady rate to everyone. */
    static void lead(Bench bench, int seconds) {
        long term = bench.status().term();
        int size = bench.cluster().size();
        int before = bench.runFor(25).sentCount();
        int writes = bench.cluster().disk(0).writes();
        long[] lastMillis = new long[size];
        Arrays.fill(lastMillis, bench.now());
        for (int round = 0; round < 10 * seconds; round++) {
            for (int peer = 1; peer <= size / 2; peer++) {
                bench.deliver(peer, new AppendEntriesReply(term, true));
            }
            bench.runFor(100);
        }
        bench.requireRole(Role.LEADER, term, "it won that term and a majority keeps answering");
        Situation.LONG_SILENCE.reachedIf(size > 2 && seconds >= 10);
        SteadyState.requireNoWrites(0, bench.cluster().disk(0).writes() - writes, seconds);
        int[] counts = new int[size];
        long gapMillis = 0;
        for (Bench.Sent sent : bench.sent().subList(before, bench.sentCount())) {
            counts[sent.to()]++;
            gapMillis = Math.max(gapMillis, sent.atMillis() - lastMillis[sent.to()]);
            lastMillis[sent.to()] = sent.atMillis();
        }
        SteadyState.requireFewMessages(0, Arrays.stream(counts).max().orElseThrow(), seconds, 2);
        long since = bench.deliver(1, new AppendEntries(term + 1)).now();
        bench.awaitCampaign("its leader's last heartbeat", ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
        Require.that(
                "heartbeat",
                gapMillis < bench.now() - since,
                "A leader left a follower without a heartbeat for longer than one of its own election timeouts.",
                "As the leader of term " + term + ", S0 left a follower without a heartbeat for " + gapMillis
                        + " ms. As a follower, it campaigned after " + (bench.now() - since) + " ms.");
    }
}
