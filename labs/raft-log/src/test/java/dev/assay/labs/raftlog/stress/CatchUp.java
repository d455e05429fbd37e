package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.Situation;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SentMessages.Sent;
import dev.assay.simulator.SituationLog;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One of three servers falls behind. Its catch-up is interrupted, and then the cluster cannot commit without it. */
final class CatchUp implements Monitor<RaftMessage> {
    private static final int MAX_MESSAGES = 10;

    private enum Interruption {
        FOLLOWER_RESTARTS,
        FOLLOWER_CRASHES_IN_HANDLER,
        MESSAGES_ARE_LOST,
        MESSAGES_ARE_REPEATED,
        LEADER_MOVES_ON,
        LEADER_RESTARTS,
        LEADER_IS_REELECTED,
        LEADER_IS_REPLACED
    }

    private final RaftCluster cluster;
    private final RandomStream random;
    private final Operator operator;
    private final boolean hasSnapshots;
    private final int follower;
    private final int third;
    private int leader;
    /** The requests and answers of the catch-up that have arrived. */
    private int messages;

    private int answers;
    /** The length of the longest piece that did not end a snapshot, or 0. */
    private int pieceLength;

    /** Leaves the follower down and behind. With a {@code stateLength} of 0, no log is compacted. */
    private CatchUp(RaftSolution solution, Schedule schedule, int stateLength) {
        this(solution, schedule, stateLength, 0);
    }

    /** The same in a cluster that has already been through this many terms, with one entry each. */
    private CatchUp(RaftSolution solution, Schedule schedule, int stateLength, int age) {
        random = schedule.stream("catch-up");
        hasSnapshots = stateLength > 0;
        cluster = new RaftCluster(solution, 3, schedule).stateLength(stateLength);
        for (int id : cluster.everybody()) {
            cluster.disk(
                    id,
                    new HardState(age, RaftNode.NONE),
                    LongStream.rangeClosed(1, age).toArray());
        }
        operator = new Operator(cluster, random);
        if (random.chance(500)) {
            operator.commit(2);
            compact(cluster.everybody());
        }
        follower = (operator.awaitLeader() + random.nextInt(3)) % 3;
        int[] others = cluster.allBut(follower);
        operator.connect(others).submit(follower, random.nextInt(8)); // A former leader keeps conflicting entries.
        cluster.world().crash(follower);
        operator.commit(3);
        compact(others);
        leader = operator.commit(random.nextInt(2)).awaitLeader();
        third = cluster.allBut(leader, follower)[0];
        cluster.world().watch(this);
    }

    /** Leaves the follower of a new cluster in a starting state. */
    private CatchUp(RaftCluster fresh, Schedule schedule, int stateLength, StartingState state) {
        random = schedule.stream("catch-up");
        hasSnapshots = stateLength > 0;
        cluster = fresh.stateLength(stateLength);
        operator = new Operator(cluster, random);
        follower = operator.leaveBehind(state, hasSnapshots)[0];
        leader = operator.awaitLeader();
        third = cluster.allBut(leader, follower)[0];
        cluster.world().watch(this);
    }

    /**
     * Transfers ever longer snapshots until the solution splits one, and returns a length that takes three pieces. A fixed
     * length would never split large pieces, or be too expensive for small ones.
     */
    static int findStateLength(RaftSolution solution, Schedule schedule, int... lengths) {
        for (int length : lengths) {
            CatchUp run = new CatchUp(solution, schedule.part("length", length), length);
            run.finish();
            if (run.pieceLength > 0) {
                return 3 * run.pieceLength;
            }
        }
        return 32;
    }

    /** Tries each interruption after each message of a catch-up, and three long outages. */
    static void sweep(RaftSolution solution, Schedule schedule, int stateLength) {
        SituationLog.everyCase(List.of(Interruption.values()), interruption -> {
            AtomicBoolean isBehind = new AtomicBoolean(true);
            for (int next = 0; isBehind.get() && next <= MAX_MESSAGES; next++) {
                int count = next;
                // The last piece is full in some runs, and shorter in others.
                int length = Math.max(0, stateLength - count % 3);
                Schedule part = schedule.part(interruption.name(), count);
                Sweep.runCase(schedule, interruption + " " + count, () -> {
                    CatchUp run = StartingState.draw(part)
                            .map(state -> new CatchUp(new RaftCluster(solution, 3, part), part, length, state))
                            .orElseGet(() -> new CatchUp(solution, part, length));
                    isBehind.set(run.begin(count) || count < 2);
                    run.interrupt(interruption);
                    run.finish();
                });
            }
        });
        SituationLog.everyCase(
                List.of(false, true),
                isDown -> Sweep.runCase(
                        schedule,
                        "outage " + isDown,
                        () -> new CatchUp(solution, schedule, stateLength, isDown ? 130 : 0)
                                .longOutage(isDown, schedule)));
        Sweep.runCase(schedule, "long term", () -> {
            new CatchUp(solution, schedule.part("long term"), stateLength).reelectAfterLongTerm();
        });
    }

    /** Tries half of the interruptions from each state. Afterwards the follower leads, and passes on what it got. */
    static void sweepStates(RaftSolution solution, Schedule schedule, List<StartingState> states, int stateLength) {
        SituationLog.everyCase(states, state -> {
            List<Interruption> all = Draw.shuffled(schedule.stream(state.name()), List.of(Interruption.values()));
            for (Interruption interruption : all.subList(0, all.size() / 2)) {
                Schedule part = schedule.part(state + " " + interruption);
                Sweep.runCase(schedule, state + " " + interruption, () -> {
                    CatchUp run =
                            new CatchUp(new RaftCluster(solution, 3, part).varyStateLength(), part, stateLength, state);
                    run.begin(run.random.nextInt(7));
                    run.interrupt(interruption);
                    run.finish();
                    run.operator.connect(run.cluster.allBut(run.leader)).commit(2);
                });
            }
        });
    }

    /** Boots the follower, and lets so many messages arrive. Returns whether it is still behind. */
    private boolean begin(int count) {
        operator.connect(cluster.everybody());
        cluster.world().runUntil(() -> messages >= count, 2_000);
        return cluster.applied(follower) < cluster.committed();
    }

    private void interrupt(Interruption interruption) {
        boolean needsSnapshot =
                cluster.applied(follower) < cluster.disk(leader).snapshot().index();
        switch (interruption) {
            case FOLLOWER_RESTARTS -> {
                Situation.CRASH_BEFORE_SNAPSHOT.reachedIf(needsSnapshot);
                cluster.world().crash(follower);
            }
            case FOLLOWER_CRASHES_IN_HANDLER -> {
                cluster.world().crashInNextHandler(follower, random.nextInt(4));
                cluster.world().runUntil(() -> !cluster.world().isAlive(follower), 2_000);
            }
            case MESSAGES_ARE_LOST -> {
                cluster.network().isolate(follower);
                cluster.runFor(Operator.ANSWER_MILLIS);
            }
            case MESSAGES_ARE_REPEATED -> operator.deliverLate(operator.oldMessages(), leader);
            case LEADER_MOVES_ON -> {
                Situation.NEWER_SNAPSHOT.reachedIf(needsSnapshot);
                List<Sent<RaftMessage>> old = operator.oldMessages();
                moveOn();
                operator.connect(leader, follower).deliverLate(old, leader);
            }
            case LEADER_RESTARTS -> {
                cluster.world().crash(leader);
                elect(leader);
            }
            case LEADER_IS_REELECTED -> {
                IntStream.of(cluster.everybody()).forEach(cluster.network()::isolate);
                operator.submit(leader, 1); // With the longer log, only the leader can win.
                cluster.world().runUntil(() -> term(follower) > term(leader), 2_000);
                elect(leader);
            }
            case LEADER_IS_REPLACED -> {
                if (random.chance(500)) {
                    moveOn();
                }
                elect(third);
            }
        }
    }

    /** The leader commits and compacts without the follower, if possible before that one campaigns. */
    private void moveOn() {
        operator.connect(leader, third).submit(leader, 2);
        cluster.world()
                .runUntil(() -> cluster.applied(leader) == cluster.disk(leader).lastLogIndex(), 1_000);
        compact(leader, third);
    }

    /** Messages of the old term arrive right after the election, and again after the follower's next answer. */
    private void elect(int candidate) {
        List<Sent<RaftMessage>> old = operator.oldMessages();
        leader = candidate;
        operator.connect(leader, follower).awaitLeader();
        operator.deliverLate(old, leader);
        int before = answers;
        cluster.world().runUntil(() -> answers > before, 300);
        operator.deliverLate(old, leader);
    }

    /** The follower is down, or its answers are lost. Neither makes it campaign, so the leader keeps its state. */
    private void longOutage(boolean isDown, Schedule schedule) {
        long term = term(leader);
        if (isDown) {
            operator.submitUntil(leader, 40, () -> false, 1_400); // A busy leader must keep resending too.
        } else {
            begin(1);
            cluster.network().cut(follower, leader);
        }
        cluster.runFor(isDown ? 31_000 : 3_500);
        operator.submit(leader, isDown ? 2 : 20);
        cluster.runFor(300);
        Situation.LONG_OUTAGE.reachedIf(isDown && term(leader) == term);
        finish();
        if (isDown) {
            operator.requireHealthy(schedule);
        }
    }

    /** The term outlasts the wait for progress, so a counter or backoff that survives it stalls the next term. */
    private void reelectAfterLongTerm() {
        cluster.runFor(RaftCluster.PROGRESS_WITHIN_MILLIS + 10_000);
        begin(0);
        interrupt(Interruption.LEADER_IS_REELECTED);
        finish();
    }

    private void finish() {
        long commands = cluster.disk(leader).lastLogIndex();
        boolean isBehind = cluster.disk(follower).lastLogIndex() < commands;
        operator.connect(leader, follower).awaitCatchUp();
        Situation.IDLE_CATCH_UP.reachedIf(isBehind && cluster.disk(leader).lastLogIndex() == commands);
        operator.commit(1);
    }

    private long term(int id) {
        return cluster.disk(id).hardState().term();
    }

    private void compact(int... ids) {
        if (hasSnapshots) {
            cluster.compactApplied(ids);
        }
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        messages += (from == follower || to == follower) ? 1 : 0;
        answers += from == follower ? 1 : 0;
        if (message instanceof InstallSnapshot piece && !piece.done() && piece.data() != null) {
            pieceLength = Math.max(pieceLength, piece.data().length());
        }
    }
}
