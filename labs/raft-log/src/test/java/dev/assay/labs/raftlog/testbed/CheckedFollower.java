package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Sends a leader's requests to the server on a bench, and checks after each one what has become of its log, its
 * {@code commitIndex} and its state machine. The requests must be ones that a correct leader could have sent.
 */
public final class CheckedFollower {
    /** How soon committed entries are applied. */
    private static final long APPLIED_WITHIN_MILLIS = 21;

    private final Bench bench;
    private final Disk disk;

    /** Turns on {@link RaftCluster#checkEachServer}, and boots the server for the first time. */
    public CheckedFollower(Bench bench) {
        this.bench = bench;
        this.disk = bench.disk();
        bench.cluster().checkEachServer();
        boot();
    }

    /** Boots the server, which must begin with its snapshot and keep its log. */
    public void boot() {
        long committed = disk.snapshot().index();
        Map<Long, LogEntry> log = log();
        long last = disk.lastLogIndex();
        keeping(last, "its boot", () -> bench.boot().runFor(APPLIED_WITHIN_MILLIS));
        requireState("its boot", log, last, committed);
    }

    /** Sends entries, or a heartbeat. */
    public void send(int leader, AppendEntries request) {
        Map<Long, LogEntry> log = log();
        long last = disk.lastLogIndex();
        long committed = bench.status().commitIndex();
        long kept = last;
        if (request.term() >= bench.status().term() && disk.covers(request.prevLogIndex(), request.prevLogTerm())) {
            long index = request.prevLogIndex();
            for (LogEntry entry : request.entries()) {
                index++;
                if (!disk.covers(index, entry.term())) {
                    last = index;
                    kept = Math.min(kept, index - 1);
                }
                log.put(index, entry);
            }
            committed = Math.max(committed, Math.min(request.leaderCommit(), index));
        }
        long before = bench.status().commitIndex();
        keeping(kept, request, () -> bench.ask(leader, request, AppendEntriesReply.class));
        bench.runFor(APPLIED_WITHIN_MILLIS).awaitLateApply();
        requireState(request, log, last, committed);
        List<String> commands = LongStream.rangeClosed(before + 1, committed)
                .mapToObj(index -> log.get(index).command())
                .toList();
        List<String> applied = bench.applied();
        Require.matches(
                "apply",
                "A follower did not pass exactly the newly committed commands to apply(), once each and in log order.",
                "The list of commands that a follower passed to apply()",
                commands,
                applied.subList(Math.max(0, applied.size() - commands.size()), applied.size()));
    }

    /** Sends a snapshot in one piece. */
    public void send(int leader, InstallSnapshot request) {
        Map<Long, LogEntry> log = log();
        long last = disk.lastLogIndex();
        long committed = bench.status().commitIndex();
        if (request.term() >= bench.status().term() && request.lastIncludedIndex() > committed) {
            committed = request.lastIncludedIndex();
            last = disk.covers(committed, request.lastIncludedTerm()) ? last : committed;
        }
        long kept = disk.covers(request.lastIncludedIndex(), request.lastIncludedTerm()) ? last : 0;
        keeping(
                kept,
                request,
                () -> bench.server().requireAnswerUnlessOld(leader, request, InstallSnapshotReply.class));
        bench.runFor(APPLIED_WITHIN_MILLIS).awaitLateApply();
        requireState(request, log, last, committed);
    }

    /** Gives the server the state after an entry that it has applied. */
    public void compact(long index, String state) {
        Map<Long, LogEntry> log = log();
        long last = disk.lastLogIndex();
        long committed = bench.status().commitIndex();
        keeping(last, "compact(" + index + ")", () -> bench.cluster().compact(0, index, state));
        requireState("compact(" + index + ")", log, last, committed);
    }

    /**
     * Runs a step that must not truncate the entries up to an index, even if a later write brings them back. Traces that
     * are older than {@link Truncations} fail here.
     */
    private void keeping(long kept, Object event, Runnable step) {
        disk.takeFirstTruncated();
        step.run();
        long deleted = disk.takeFirstTruncated();
        // A log that stays too short is reported by requireState.
        if (deleted <= kept && disk.lastLogIndex() >= kept && bench.schedule().isRevised("no rewriting")) {
            throw Violation.of(
                    "log",
                    "A follower deleted entries that were not in conflict. A crash before its next write would lose them.",
                    "While handling " + describe(event) + ", S0 called truncateFrom(" + deleted
                            + "), although that entry was not in conflict. A crash before the next write would lose it.");
        }
    }

    private Map<Long, LogEntry> log() {
        Map<Long, LogEntry> log = new HashMap<>();
        for (long index = disk.firstLogIndex(); index <= disk.lastLogIndex(); index++) {
            log.put(index, disk.entry(index));
        }
        return log;
    }

    private void requireState(Object event, Map<Long, LogEntry> log, long last, long committed) {
        if (disk.lastLogIndex() != last) {
            throw Violation.of(
                    "log",
                    disk.lastLogIndex() < last
                            ? "A follower's log lacked entries that it had to keep or append."
                            : "A follower's log had entries that it had to delete or refuse.",
                    "After " + describe(event) + ", S0's log ends with entry " + disk.lastLogIndex()
                            + "; it should end with entry " + last + ".");
        }
        for (long index = disk.firstLogIndex(); index <= last; index++) {
            if (!disk.entry(index).equals(log.get(index))) {
                throw Violation.of(
                        "log",
                        "A follower's log had a different entry than its leader's requests require.",
                        "After " + describe(event) + ", entry " + index + " of S0 is " + disk.entry(index)
                                + "; it should be " + log.get(index) + ".");
            }
        }
        long actual = bench.status().commitIndex();
        if (actual != committed) {
            throw Violation.of(
                    "commit",
                    actual < committed
                            ? "A follower's commitIndex was lower than its snapshot or its leader's request shows."
                            : "A follower's commitIndex was higher than its snapshot or its leader's request shows.",
                    "After " + describe(event) + ", S0's commitIndex is " + actual + "; it should be " + committed
                            + ".");
        }
        if (bench.cluster().applied(0) != committed) {
            throw Violation.of(
                    "apply",
                    "A follower's state machine did not have exactly the committed entries after 20 ms.",
                    "After " + describe(event) + ", S0 has applied or restored "
                            + bench.cluster().applied(0) + " entries; it should be the " + committed
                            + " committed ones.");
        }
    }

    private static String describe(Object event) {
        return event instanceof AppendEntries request && request.entries().size() > 10
                ? "an AppendEntries of term " + request.term() + " with "
                        + request.entries().size() + " entries after index " + request.prevLogIndex()
                        + " and leaderCommit " + request.leaderCommit()
                : event.toString();
    }
}
