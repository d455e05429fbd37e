package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.HashSet;
import java.util.Set;

/**
 * Follows the requests and answers between leaders and followers, to explain a stall. It also ends a run in which a
 * leader keeps repeating a request in vain. Each heartbeat would add another such loop, until the CPU time runs out.
 */
final class Exchanges implements Monitor<RaftMessage> {
    private static final int MAX_REPEATS = 2_000;
    private static final long MIN_LOOP_MILLIS = 3_000;

    private static final class Link {
        RaftMessage request;
        RaftMessage answer;
        /** The refusals and snapshot answers since the follower last accepted entries or booted. */
        final Set<RaftMessage> seen = new HashSet<>();

        int repeats;
        long repeatsSinceMillis;
    }

    private final RaftCluster cluster;
    private final Schedule schedule;
    /** By leader and follower. */
    private final Link[][] links;

    Exchanges(RaftCluster cluster, Schedule schedule) {
        this.cluster = cluster;
        this.schedule = schedule;
        links = new Link[cluster.size()][cluster.size()];
    }

    @Override
    public void booted(int id) {
        for (int other = 0; other < links.length; other++) {
            links[id][other] = new Link();
            links[other][id] = new Link();
        }
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        if ((message instanceof AppendEntries || message instanceof InstallSnapshot) && links[from][to] != null) {
            links[from][to].request = message;
        }
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        if (!(message instanceof AppendEntriesReply || message instanceof InstallSnapshotReply)) {
            return;
        }
        Link link = links[to][from];
        link.answer = message;
        long nowMillis = cluster.world().nowMillis();
        if (message instanceof AppendEntriesReply reply && reply.success()) {
            link.seen.clear();
        } else if (link.seen.add(message)) {
            link.repeats = 0;
            link.repeatsSinceMillis = nowMillis;
        } else if (++link.repeats > MAX_REPEATS
                && nowMillis - link.repeatsSinceMillis > MIN_LOOP_MILLIS
                && schedule.isRevised("endless repeats")) {
            throw Violation.of(
                            "progress",
                            "A leader and a follower repeated the same requests and answers thousands of times without progress.",
                            "Replication has stalled: S" + from + " has repeated its answers more than 2,000 times. "
                                    + describe(to, from))
                    .about("S" + to, "S" + from);
        }
    }

    /** Says what a server that has booted last exchanged with one of its followers. */
    String describe(int leader, int follower) {
        Link link = links[leader][follower];
        String request = switch (link.request) {
            case AppendEntries sent ->
                sent.entries().size() + (sent.entries().size() == 1 ? " entry" : " entries") + " after index "
                        + sent.prevLogIndex();
            case InstallSnapshot sent ->
                "the snapshot of entry " + sent.lastIncludedIndex() + " from offset " + sent.offset();
            case null, default -> "nothing";
        };
        return "S" + leader + " waits for S" + follower + ": it last sent " + request + ", and "
                + (link.answer == null ? "has no answer" : "last received " + link.answer) + ".";
    }
}
