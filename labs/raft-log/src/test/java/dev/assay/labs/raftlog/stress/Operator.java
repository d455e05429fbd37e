package dev.assay.labs.raftlog.stress;

import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.Situation;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.labs.raftlog.testbed.Traffic;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SentMessages;
import dev.assay.simulator.SentMessages.Sent;
import dev.assay.simulator.Stall;
import dev.assay.simulator.Violation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Drives a cluster from one bare majority to the next. It submits commands and compacts logs only when asked to, because
 * either can repair a stall. It steers by cutting links, so all rules about timers still apply.
 */
final class Operator implements Monitor<RaftMessage> {
    /** The longest delay of a message, plus the time that a server has to answer it. */
    static final long ANSWER_MILLIS = 31;

    private static final long OBSERVED_MILLIS = 2_000;
    private static final int SINGLE_COMMANDS = 10;
    private static final String STALLED = "A connected majority made no progress for 30 s, although not all of its"
            + " members had applied the latest command.";

    /** Where a request begins: after an entry, or at an offset in the snapshot of that entry. */
    private record Position(int follower, long index, int offset) {}

    private final RaftCluster cluster;
    private final RandomStream random;
    private final SentMessages<RaftMessage> sent;
    private final Set<Position> positions = new HashSet<>();
    private int[] members;
    private Submitted latest = Submitted.refused(0);
    /** The end of the longest log when the current wait began. Requests beyond it do not extend the wait. */
    private long backlogEnd;

    private long progressMillis;

    /** Boots a cluster whose servers do not run yet. */
    Operator(RaftCluster cluster, RandomStream random) {
        this.cluster = cluster;
        this.random = random;
        members = cluster.everybody();
        sent = cluster.world().keepMessages();
        cluster.world().watch(this);
        cluster.world().watch(new SituationMonitor(cluster));
        cluster.checkEachServer().boot();
    }

    /** Ends all faults among a majority, and cuts off the other servers. The other methods refer to these members. */
    Operator connect(int... majority) {
        members = majority;
        new BareMajority(cluster.size(), IntStream.of(majority).boxed().toList()).establish(cluster.world(), 0);
        for (int id : majority) {
            Situation.NEEDED_STRAGGLER.reachedIf(majority.length == cluster.size() / 2 + 1
                    && cluster.disk(id).lastLogIndex() < cluster.committed());
        }
        return this;
    }

    /**
     * Leaves the largest minority of a new cluster behind, and returns its members. A former leader is cut off, so it
     * keeps its memory. A follower is down, so it does not campaign and the leader keeps its memory.
     */
    int[] leaveBehind(StartingState state, boolean compacts) {
        if (state.shared() > 0) {
            commit(state.shared());
        }
        int first = awaitLeader() + (state.conflicting() > 0 ? 0 : 1);
        int[] behind = IntStream.range(0, (cluster.size() - 1) / 2)
                .map(i -> (first + i) % cluster.size())
                .toArray();
        int[] others = cluster.allBut(behind);
        for (int round = 0; round <= state.absences(); round++) {
            if (round > 0) {
                connect(cluster.everybody()).awaitCatchUp();
            }
            connect(others);
            for (int id : behind) {
                submit(id, state.conflicting());
                // Half of the earlier absences are short cuts, after which the follower remembers its last catch-up.
                if (state.conflicting() == 0 && round >= state.absences() / 2) {
                    cluster.world().crash(id);
                }
            }
            commit(state.missed());
            if (compacts) {
                cluster.compactApplied(others);
            }
        }
        return behind;
    }

    int awaitLeader() {
        return cluster.awaitLeader("a majority was connected", members);
    }

    /** Submits new commands to a server if it leads, without waiting for them. */
    void submit(int id, int count) {
        for (int i = 0; i < count && cluster.leads(id); i++) {
            latest = cluster.submit(id, cluster.command());
        }
    }

    /** Submits commands at a steady pace until the condition holds. Returns false if the time runs out first. */
    boolean submitUntil(int id, long pauseMillis, BooleanSupplier condition, long withinMillis) {
        for (long millis = 0; millis < withinMillis && !condition.getAsBoolean(); millis += pauseMillis) {
            submit(id, 1);
            cluster.runFor(pauseMillis);
        }
        return condition.getAsBoolean();
    }

    /** Requires that all members apply new commands. */
    Operator commit(int count) {
        submit(awaitLeader(), count);
        return awaitCatchUp();
    }

    /**
     * Requires that all members apply the latest command. Only a new leader gets another one. The contract sets no time
     * limit, so the wait continues for as long as a transfer advances.
     */
    Operator awaitCatchUp() {
        positions.clear();
        backlogEnd = 0;
        for (int id : members) {
            backlogEnd = Math.max(backlogEnd, cluster.disk(id).lastLogIndex());
        }
        progressMillis = cluster.world().nowMillis();
        while (!isCaughtUp()) {
            if (hasNewLeader()) {
                submit(cluster.leaderAmong(members), 1);
            }
            long since = progressMillis;
            long leftMillis =
                    since + RaftCluster.PROGRESS_WITHIN_MILLIS - cluster.world().nowMillis();
            if (leftMillis > 0) {
                cluster.world().runUntil(() -> isCaughtUp() || hasNewLeader(), leftMillis);
            } else {
                Stall.requireProgress(
                        cluster.world(),
                        () -> isCaughtUp() || progressMillis > since,
                        OBSERVED_MILLIS,
                        id -> cluster.status(id).role() + " in term "
                                + cluster.status(id).term(),
                        () -> Violation.of("progress", STALLED, STALLED + " " + cluster.progressOf(members)));
            }
        }
        return this;
    }

    private boolean isCaughtUp() {
        return latest.accepted() && cluster.isApplied(latest.index(), members);
    }

    private boolean hasNewLeader() {
        int leader = cluster.leaderAmong(members);
        return leader != RaftNode.NONE && cluster.status(leader).term() != latest.term();
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        if (message instanceof AppendEntries request) {
            advance(new Position(to, request.prevLogIndex(), 0));
        } else if (message instanceof InstallSnapshot piece
                && piece.data() != null
                && !piece.data().isEmpty()) {
            advance(new Position(to, piece.lastIncludedIndex(), piece.offset()));
        }
    }

    private void advance(Position position) {
        if (position.index() >= 0 && position.index() <= backlogEnd && positions.add(position)) {
            progressMillis = cluster.world().nowMillis();
        }
    }

    /** One message of each type that has been sent on each link so far. */
    List<Sent<RaftMessage>> oldMessages() {
        return sent.oldOfEachType(random);
    }

    /** Delivers old messages between connected servers, and their answers. The leader's new requests are lost meanwhile. */
    void deliverLate(List<Sent<RaftMessage>> messages, int leader) {
        for (Sent<RaftMessage> message : messages) {
            if (cluster.network().carries(message.from(), message.to())) {
                sent.deliverAgain(message);
            }
        }
        IntStream.of(cluster.allBut(leader)).forEach(id -> cluster.network().cut(leader, id));
        cluster.runFor(ANSWER_MILLIS);
        IntStream.of(cluster.allBut(leader)).forEach(id -> cluster.network().mend(leader, id));
    }

    /** Lets all servers recover, and then requires the economy, speed and silence of a healthy cluster. */
    void requireHealthy(Schedule schedule) {
        connect(cluster.everybody()).commit(1);
        cluster.runFor(2_000);
        if (schedule.includes("sent once after a recovery")) {
            Traffic traffic = new Traffic(cluster);
            String command = "sent once";
            for (int i = 0; i < SINGLE_COMMANDS; i++) {
                cluster.agreeOn(command, "all servers had recovered");
            }
            traffic.requireSentOnce((long) SINGLE_COMMANDS * command.length());
        }
        int leader = commit(1).awaitLeader();
        long next = cluster.disk(leader).lastLogIndex() + 1;
        Require.that(
                "progress",
                submitUntil(leader, 4, () -> cluster.isApplied(next, members), 1_000),
                "A command submitted to a healthy cluster had not reached every state machine after one second,"
                        + " while more commands kept arriving.");
        awaitCatchUp();
        new Traffic(cluster.runFor(1_000)).requireQuiet();
    }
}
