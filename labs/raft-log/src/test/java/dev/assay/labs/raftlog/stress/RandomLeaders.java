package dev.assay.labs.raftlog.stress;

import dev.assay.exam.Require;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.PreVote;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.CheckedFollower;
import dev.assay.labs.raftlog.testbed.Disk;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;

/**
 * Plays a succession of correct leaders for one follower. Their requests begin and end anywhere in their logs, and may
 * arrive late or twice. In between, the follower crashes, compacts its log and is asked for votes.
 */
final class RandomLeaders {
    private static final int STEPS = 60;

    private enum Step {
        NONE,
        NEW_LEADER,
        NEXT_ENTRIES,
        ANY_ENTRIES,
        SNAPSHOT,
        OLD_REQUEST,
        VOTE,
        COMPACT,
        WAIT
    }

    private record Request(int leader, RaftMessage message) {}

    private final Schedule schedule;
    private final Bench bench;
    private final CheckedFollower follower;
    /** Whether entries of different terms have the same command. */
    private final boolean repeatsCommands;

    private final List<Request> sent = new ArrayList<>();
    /** The current leader's log. Every later leader keeps the committed part. */
    private final List<LogEntry> log = new ArrayList<>();

    private int committed;
    private long compacted;
    private long term;
    private int leader = 1;
    private RandomStream random;

    /** Whether requests arrive at the same instant, so that only the monitors can judge the follower. */
    private boolean isBurst;
    /** The part that a failure belongs to: F, then G from the first crash on, and H from the first snapshot on. */
    private String part = "F";

    RandomLeaders(RaftSolution solution, Schedule schedule) {
        this.schedule = schedule;
        random = schedule.stream("leaders");
        repeatsCommands = random.chance(300);
        term = Draw.oneOf(random, 1L, 1L, 200L, 1L << 40);
        bench = new Bench(solution, 3, schedule, HardState.INITIAL);
        StartingState.draw(schedule).ifPresent(this::leaveBehind);
        follower = new CheckedFollower(bench);
    }

    private void leaveBehind(StartingState state) {
        bench.cluster().disk(0, StartingState.HARD_STATE, state.log());
        log.addAll(RaftCluster.entries(1, state.majorityLog()));
        committed = log.size();
        term = Math.max(term, StartingState.HARD_STATE.term());
    }

    void run() {
        WorkloadPart.run(() -> part, this::takeSteps);
    }

    private void takeSteps() {
        boolean hasBursts = schedule.isRevised("bursts");
        for (int number = 0; number < STEPS; number++) {
            random = schedule.stream("step", number);
            take(Step.values()[schedule.choose(Step.values().length, "step", number)]);
            if (hasBursts && schedule.choose(8, "burst", number) == 1) {
                sendBurst();
            }
            requireTrueSnapshot();
        }
    }

    /** The log and the term change while the follower may still have answers to send and entries to apply. */
    private void sendBurst() {
        isBurst = true;
        take(Step.NEXT_ENTRIES);
        if (random.chance(500)) {
            electLeader();
        }
        take(Draw.oneOf(random, Step.NEXT_ENTRIES, Step.ANY_ENTRIES, Step.SNAPSHOT, Step.VOTE));
        isBurst = false;
        bench.runFor(21).awaitLateApply();
    }

    private void take(Step step) {
        switch (step) {
            case NONE -> {}
            case NEW_LEADER -> electLeader();
            case NEXT_ENTRIES -> sendEntries(bench.disk().lastLogIndex() - random.nextInt(3));
            case ANY_ENTRIES ->
                sendEntries(
                        random.chance(500) ? bench.disk().snapshot().index() - random.nextInt(4) : upTo(log.size()));
            case SNAPSHOT -> sendSnapshot();
            case OLD_REQUEST -> repeatOldRequest();
            case VOTE -> askForVote();
            case COMPACT -> {
                long index = bench.cluster().applied(0) - random.nextInt(3);
                // A state machine only moves forward, but a leader's snapshot may have overtaken it.
                if (index > 0
                        && (index >= compacted
                                || index <= bench.disk().snapshot().index())) {
                    part = "H";
                    compacted = Math.max(compacted, index);
                    follower.compact(index, stateAfter(index));
                }
            }
            case WAIT -> {
                bench.runFor(random.nextLong(0, 1_300));
                bench.cluster().submit(0, "only for a leader");
            }
        }
    }

    private void electLeader() {
        term = Math.max(term + 1, bench.status().term() + random.nextInt(2));
        leader = 1 + random.nextInt(2);
        log.subList(committed + upTo(log.size() - committed), log.size()).clear();
    }

    /** The leader gets new commands, and learns that some are committed. */
    private void advance() {
        if (bench.status().term() > term && random.chance(800)) {
            electLeader();
        }
        for (int count = random.nextInt(4); count > 0; count--) {
            log.add(new LogEntry(term, repeatsCommands ? "same" : "t" + term + "i" + (log.size() + 1)));
        }
        if (random.chance(400)) {
            committed += upTo(log.size() - committed);
        }
    }

    private void sendEntries(long wantedPrevious) {
        advance();
        int previous = Math.clamp(wantedPrevious, 0, log.size());
        int last = random.chance(500) ? log.size() : previous + upTo(log.size() - previous);
        List<LogEntry> entries = List.copyOf(log.subList(previous, last));
        send(new AppendEntries(term, previous, termAt(previous), entries, committed));
    }

    private void sendSnapshot() {
        advance();
        int index = committed - random.nextInt(3);
        if (index > 0) {
            part = "H";
            send(new InstallSnapshot(term, index, termAt(index), 0, stateAfter(index), true));
        }
    }

    private void send(RaftMessage message) {
        sent.add(new Request(leader, message));
        if (random.chance(900)) { // The others are delayed.
            deliver(sent.getLast());
        }
    }

    /** Usually once; sometimes for longer than any election timeout. */
    private void repeatOldRequest() {
        if (sent.isEmpty()) {
            return;
        }
        Request old = sent.get(sent.size() - 1 - Draw.scaled(random, 0, sent.size() - 1));
        deliver(old);
        for (int round = random.chance(150) ? 12 : 0; round > 0; round--) {
            bench.runFor(80);
            deliverChecked(old);
        }
    }

    private void deliver(Request request) {
        if (isBurst) {
            bench.deliver(request.leader(), request.message());
        } else if (random.chance(100)) {
            crashOver(request);
        } else {
            deliverChecked(request);
        }
    }

    private void deliverChecked(Request request) {
        switch (request.message()) {
            case AppendEntries entries -> follower.send(request.leader(), entries);
            case InstallSnapshot snapshot -> follower.send(request.leader(), snapshot);
            default -> bench.deliver(request.leader(), request.message()).runFor(21);
        }
    }

    private void crashOver(Request request) {
        part = part.equals("F") ? "G" : part;
        bench.cluster().world().crashInNextHandler(0, random.nextInt(6));
        bench.deliver(request.leader(), request.message());
        follower.boot();
    }

    private void askForVote() {
        Disk disk = bench.disk();
        long asked = bench.status().term() + random.nextInt(3);
        long lastTerm = Math.clamp(disk.termAt(disk.lastLogIndex()) + Draw.oneOf(random, -1, 0, 0, 1), 0, asked);
        long lastIndex = lastTerm == 0 ? 0 : Math.max(1, disk.lastLogIndex() + Draw.oneOf(random, -1, 0, 0, 3));
        RaftMessage request = random.chance(100)
                ? new PreVote(asked + 1, lastIndex, lastTerm)
                : new RequestVote(Math.max(1, asked), lastIndex, lastTerm);
        sent.add(new Request(1 + random.nextInt(2), request));
        deliver(sent.getLast());
    }

    private void requireTrueSnapshot() {
        Snapshot saved = bench.disk().snapshot();
        if (saved.index() > 0) {
            Snapshot expected = new Snapshot(saved.index(), termAt((int) saved.index()), stateAfter(saved.index()));
            Require.matches(
                    "M11",
                    "The snapshot on a follower's disk did not have the term of the entry at its index and the state"
                            + " after applying the log up to that index.",
                    "The snapshot on a follower's disk",
                    expected,
                    saved);
        }
    }

    private long termAt(int index) {
        return index == 0 || index > log.size() ? 0 : log.get(index - 1).term();
    }

    private int upTo(int max) {
        return random.nextInt(max + 1);
    }

    private static String stateAfter(long index) {
        return "state after " + index;
    }
}
