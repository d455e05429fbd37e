package dev.assay.labs.raftlog.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.CheckedFollower;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.simulator.Act;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The log forgets what a snapshot knows: what MIT's 6.5840 tests as part 3D. */
@Part(id = "H", title = "Snapshots")
final class Snapshots {
    private static final int EVERY = 10;
    /** Six times as many entries as there are between two snapshots. */
    private static final int LONGEST_LOG = 60;
    /** Far more than a leader sends a follower until it has had its eight refusals. */
    private static final int MOST_MESSAGES = 50;

    private static final LinkOptions LOSSY =
            LinkOptions.delay(0, 27_000).withLoss(100).withDuplicates(100, 300_000);

    /** How a server is away. */
    private enum Absence {
        NONE,
        CUT,
        DOWN
    }

    @Test
    @Check(
            id = "U8",
            title = "Old snapshots change nothing, and new ones replace the entries that they cover",
            points = 4,
            schedules = 1)
    void oldSnapshots(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Snapshot kept = new Snapshot(5, 2, "five");
            Bench bench = new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), kept, 2, 2, 3, 3).boot();
            OneServer.requireApplied(bench, List.of("five"));
            OneServer.requireCommitted(bench, 5, "after a boot it is the index of the snapshot");
            OneServer.accepted(bench, 1, Bench.append(3, 3, 2, 7, 2, 2, 2, 2));
            bench.runFor(20);
            OneServer.requireApplied(bench, List.of("five", "t2i6", "t2i7"));
            for (long index : new long[] {3, 5, 6}) {
                install(bench, 3, index, 2, "old");
                bench.runFor(20);
                OneServer.requireApplied(bench, List.of("five", "t2i6", "t2i7"));
                requireEnd(bench, 9, "a snapshot of committed entries changes nothing");
            }
            InstallSnapshotReply reply = bench.server().requireAnswerUnlessOld(
                    2, new InstallSnapshot(2, 20, 2, 0, "of an old leader", true), InstallSnapshotReply.class);
            if (reply != null && reply.term() != 3) {
                throw Violation.of(
                        "answer",
                        "A server did not answer a snapshot of an older term with its own term.",
                        "S0 is in term 3 and answers a snapshot of term 2 with " + reply + ".");
            }
            OneServer.requireApplied(bench, List.of("five", "t2i6", "t2i7"));

            install(bench, 3, 8, 3, "eight"); // entry 8 is there, and so is one after it
            bench.runFor(20);
            OneServer.requireCommitted(bench, 8, "it had to take the index of an installed snapshot");
            requireEnd(bench, 9, "the log has the snapshot's last entry, so what follows it stays");
            OneServer.accepted(bench, 1, Bench.append(3, 9, 3, 9));
            bench.runFor(20);
            if (!bench.awaitLateApply().applied().getLast().equals("t3i9")) {
                throw Violation.of(
                        "apply",
                        "A follower did not apply the committed entry that follows an installed snapshot.",
                        "S0's state machine was given " + bench.applied() + ", and not entry 9.");
            }
            compact(bench, 6);
            requireEnd(bench, 9, "compact() with a state older than the snapshot changes nothing");
            compact(bench, bench.disk().snapshot().index());
            requireEnd(bench, 9, "compact() with the state of the snapshot changes nothing");
            sendsSnapshot(new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), kept, 3).boot());
            overlaps(solution, schedule, kept);
        });
    }

    /** Requests and snapshots begin and end at every position of a log that is empty, equal, or in conflict. */
    private static void overlaps(RaftSolution solution, Schedule schedule, Snapshot kept) {
        long[] leader = {0, 2, 2, 2, 2, 2, 2, 4, 4, 4}; // terms by index
        for (long[] log : List.of(new long[0], new long[] {2, 4, 4}, new long[] {2, 3, 3})) {
            Supplier<CheckedFollower> follower = () -> new CheckedFollower(
                    new Bench(solution, 3, schedule, new HardState(4, RaftNode.NONE), kept, log));
            for (int last = 4; last < leader.length; last++) {
                for (int previous = 3; previous <= last; previous++) {
                    long[] entries = Arrays.copyOfRange(leader, previous + 1, last + 1);
                    follower.get().send(1, Bench.append(4, previous, leader[previous], 7, entries));
                }
                follower.get().send(1, new InstallSnapshot(4, last, leader[last], 0, "state after " + last, true));
            }
        }
    }

    /** S1 has an empty log. Its late answer is from term 3, in which it refused a snapshot of a still older term. */
    private static void sendsSnapshot(Bench bench) {
        Snapshot kept = bench.disk().snapshot();
        long term = bench.makeLeader();
        bench.deliver(1, new InstallSnapshotReply(3, kept.index(), kept.state().length()));
        int seen = bench.server().sentCount();
        for (int message = 0; message < MOST_MESSAGES; message++) {
            RaftMessage sent = bench.server().await(seen, 1, RaftMessage.class, 1_000);
            seen = bench.server().sentCount();
            if (sent instanceof AppendEntries request) {
                bench.deliver(1, new AppendEntriesReply(term, false, request.prevLogIndex(), 0, 0, 1));
            }
            InstallSnapshot piece = bench.server().await(0, 1, InstallSnapshot.class, 0);
            if (piece != null) {
                if (piece.offset() != 0 || piece.data() == null || !kept.state().startsWith(piece.data())) {
                    throw Violation.of(
                            "send",
                            "The first piece of a leader's snapshot was not the beginning of its state, at offset 0.");
                }
                // The answer finds a follower of the same term; the monitors judge what that sends.
                bench.restart().deliver(1, new InstallSnapshotReply(term, kept.index(), kept.state().length()));
                return;
            }
        }
        throw Violation.of(
                "send",
                "A leader did not send its snapshot to a follower with an empty log. Before that, it had received an"
                        + " answer of an older term, which must not count.");
    }

    @Test
    @Check(
            id = "U10",
            title = "A snapshot replaces the log, even after a crash",
            points = 4,
            schedules = 1,
            hint = "If the log is empty, the index and term of the last entry are those of the snapshot.",
            hintFor = {"vote", "request"})
    void emptyLog(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int effects = 0; effects <= 5; effects++) {
                long[] log = StartingState.draw(schedule.part("crash", effects))
                        .map(StartingState::log)
                        .orElse(new long[] {1, 2, 2});
                Bench bench = new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), log).boot();
                bench.cluster().world().crashInNextHandler(0, effects);
                bench.deliver(1, new InstallSnapshot(4, 20, 4, 0, "twenty", true));
                boolean isPromised = bench.server().hasSent(0, InstallSnapshotReply.class::isInstance);
                bench.boot();
                if (isPromised && bench.disk().snapshot().index() != 20) {
                    throw Violation.of(
                            "log", "A follower acknowledged a snapshot and crashed. The snapshot was not on its disk.");
                }
                install(bench, 4, 20, 4, "twenty");
                bench.runFor(20);
                OneServer.requireApplied(bench, List.of("twenty"));
                requireEnd(bench, 20, "nothing in its log follows the snapshot");
            }

            Bench young = new Bench(solution, 3, schedule, new HardState(1, RaftNode.NONE), new Snapshot(1, 1, "one"));
            OneServer.requireApplied(young.boot(), List.of("one"));

            Bench bench = new Bench(
                            solution, 3, schedule, new HardState(4, RaftNode.NONE), new Snapshot(20, 4, "twenty"))
                    .boot();
            OneServer.requireApplied(bench, List.of("twenty"));
            requireVote(bench, new RequestVote(5, 30, 3), false);
            requireVote(bench, new RequestVote(5, 20, 4), true);
            OneServer.accepted(bench, 1, Bench.append(5, 20, 4, 20));
            for (int beat = 0; beat < 15; beat++) { // a leader may say what is no news
                install(bench, 5, 20, 4, "twenty");
                bench.runFor(100);
            }
            if (bench.server().hasSent(0, RequestVote.class::isInstance)) {
                throw Violation.of(
                        "timeout", "A follower campaigned although its leader sent a snapshot every 100 ms.");
            }
            bench.server().awaitCampaign("its leader's last snapshot", 1_200);
            RequestVote request = bench.server().await(0, 1, RequestVote.class, 0);
            if (request == null || request.lastLogIndex() != 20 || request.lastLogTerm() != 4) {
                throw Violation.of(
                        "request",
                        "A candidate with a snapshot and an empty log did not ask for votes with the snapshot's"
                                + " index and term.",
                        "S0 has a snapshot of entry 20 of term 4 and no log, and asks for votes with " + request + ".");
            }
            install(bench, request.term(), 20, 4, "twenty");
            if (bench.status().role() != Role.FOLLOWER) {
                throw Violation.of(
                        "role",
                        "A candidate received a snapshot from the leader of its own term and remained a candidate.");
            }
        });
    }

    private static void compact(Bench bench, long index) {
        bench.cluster().compact(0, index, "state after " + index);
    }

    private static void requireVote(Bench bench, RequestVote request, boolean granted) {
        if (bench.ask(1, request, RequestVoteReply.class).granted() != granted) {
            throw Violation.of(
                    "vote",
                    FixedText.of(
                            "A server with a snapshot and an empty log ",
                            granted ? "refused a vote that it had to grant" : "voted for an older log",
                            ". It has to compare logs by the index and term of its snapshot."),
                    "S0 has a snapshot of entry 20 of term 4 and no log. It should " + (granted ? "grant " : "deny ")
                            + request + ".");
        }
    }

    private static void install(Bench bench, long term, long index, long lastTerm, String state) {
        InstallSnapshotReply reply = bench.ask(
                1, new InstallSnapshot(term, index, lastTerm, 0, state, true), InstallSnapshotReply.class);
        InstallSnapshotReply right = new InstallSnapshotReply(term, index, state.length());
        // Where conventions are not enforced, the monitors check the term and bound the index.
        if (!right.equals(reply) && Conventions.areEnforced()) {
            throw Violation.of(
                    "answer",
                    "A follower did not answer a snapshot with its term, the snapshot's index and the length of its"
                            + " data.",
                    "S0 answers a snapshot of entry " + index + " with " + reply + " instead of " + right + ".");
        }
    }

    private static void requireEnd(Bench bench, long index, String because) {
        if (bench.disk().lastLogIndex() != index) {
            throw Violation.of(
                    "log",
                    FixedText.of("A follower's log ended with the wrong entry in this situation: ", because, "."),
                    "S0's log ends with entry " + bench.disk().lastLogIndex() + "; it should end with entry " + index
                            + ", because " + because + ".");
        }
    }

    @Test
    @Check(
            id = "H1",
            title = "Logs stay short when snapshots are taken",
            points = 2,
            schedules = 4,
            hint = "In compact(), save the state with saveSnapshot, in every role. That deletes the entries that the"
                    + " snapshot covers.",
            hintFor = {"log"},
            keeps = "the only test of snapshots when nothing is broken")
    void basic(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> rounds(solution, schedule, LinkOptions.LAN, Absence.NONE));
    }

    @Test
    @Check(
            id = "H2",
            title = "A follower that was cut off for a long time gets a snapshot",
            points = 3,
            schedules = 4,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestSnapshotInstall")
    void cut(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> rounds(solution, schedule, LinkOptions.LAN, Absence.CUT));
    }

    @Test
    @Check(
            id = "H3",
            title = "A snapshot reaches a follower although messages are lost or duplicated",
            points = 2,
            schedules = 4,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestSnapshotInstallUnreliable")
    @AlsoRuns(stress = "ReplicationStress#snapshotRecoveries", schedules = 1)
    void cutUnreliable(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> rounds(solution, schedule, LOSSY, Absence.CUT));
    }

    @Test
    @Check(
            id = "H4",
            title = "A server that was down for a long time gets a snapshot",
            points = 3,
            schedules = 4,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestSnapshotInstallCrash")
    @AlsoRuns(stress = "ReplicationStress#snapshotCrashPoints", schedules = 1)
    void crash(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> rounds(solution, schedule, LinkOptions.LAN, Absence.DOWN));
    }

    @Test
    @Check(
            id = "H5",
            title = "Crashes at any point, snapshots, and a bad network",
            points = 3,
            schedules = 10,
            feedback = Feedback.TRACE,
            keeps = "crashes between saving a snapshot and telling of it, for mistakes that nobody thought of")
    @AlsoRuns(stress = "ReplicationStress#follower", schedules = 30)
    @AlsoRuns(stress = "ReplicationStress#leader", schedules = 12)
    @AlsoRuns(stress = "ReplicationStress#faults", schedules = 3)
    @AlsoRuns(stress = "ReplicationStress#snapshotTransfer", schedules = 2)
    @AlsoRuns(stress = "ReplicationStress#snapshotMajorities", schedules = 5)
    void crashUnreliable(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster =
                    StartingState.drawCluster(solution, 3, schedule).compactEvery(EVERY).links(LOSSY).boot();
            Clients clients = Clients.begin(cluster, 30);
            Plan.draw(schedule, 30, 500, random -> {
                        int id = random.nextInt(3);
                        return switch (random.nextInt(8)) {
                            case 0 -> new Act.Isolate(id);
                            case 1, 2 -> new Act.Heal();
                            case 3, 4 -> new Act.CrashInside(id, random.nextInt(5));
                            default -> new Act.Boot(id);
                        };
                    })
                    .run(cluster.world());
            clients.stop();
            Persistence.settle(cluster, "the last of many servers came back");
            requireShortLogs(cluster);
        });
    }

    @Test
    @Check(
            id = "H6",
            title = "All servers restart, and their state machines recover their state",
            points = 2,
            schedules = 4,
            keeps = "MIT's TestSnapshotAllCrash")
    void everybodyRestarts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster =
                    RaftCluster.checked(solution, 3, schedule).compactEvery(EVERY).boot();
            for (int round = 0; round < 4; round++) {
                submit(cluster, 7 + schedule.stream("round", round).nextInt(8), cluster.everybody());
                for (int id : cluster.everybody()) {
                    cluster.world().crash(id);
                }
                long known = cluster.committed();
                cluster.boot();
                for (int id : cluster.everybody()) {
                    if (cluster.applied(id) < cluster.disk(id).snapshot().index()) {
                        throw Violation.of(
                                "apply",
                                "A server booted with a snapshot on its disk and did not restore it.",
                                "S" + id + " has booted with a snapshot of entry "
                                        + cluster.disk(id).snapshot().index() + ", and its state machine knows entry "
                                        + cluster.applied(id) + ".");
                    }
                }
                cluster.agree("all three servers had crashed and booted again");
                cluster.awaitApplied(known, "all three servers had crashed and booted again");
            }
        });
    }

    @Test
    @Check(
            id = "H7",
            title = "A server that restarts twice still has its snapshot",
            points = 2,
            schedules = 4,
            keeps = "MIT's TestSnapshotInit")
    void restartsTwice(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster =
                    RaftCluster.checked(solution, 3, schedule).compactEvery(EVERY).boot();
            submit(cluster, 2 * EVERY + 1, cluster.everybody());
            for (int round = 0; round < 3; round++) {
                for (int id : cluster.everybody()) {
                    cluster.world().crash(id);
                }
                cluster.boot().agree("all three servers had crashed and booted again");
            }
            requireShortLogs(cluster);
        });
    }

    /** One server after the other is away while the rest goes on, for longer than the log remembers. */
    private static void rounds(RaftSolution solution, Schedule schedule, LinkOptions links, Absence absence) {
        RaftCluster cluster =
                RaftCluster.checked(solution, 3, schedule).compactEvery(EVERY).links(links).boot();
        cluster.agree("three servers booted");
        for (int round = 0; round < 8; round++) {
            RandomStream random = schedule.stream("round", round);
            int leader = cluster.awaitLeader("a command was applied");
            int away = round % 3 == 1 ? leader : (leader + 1) % 3;
            int[] others = absence == Absence.NONE ? cluster.everybody() : cluster.allBut(away);
            if (absence == Absence.CUT) {
                cluster.network().isolate(away);
            } else if (absence == Absence.DOWN) {
                cluster.world().crash(away);
            }
            submit(cluster, EVERY + random.nextInt(EVERY), others);
            requireShortLogs(cluster);
            cluster.network().heal();
            cluster.boot().agree("the server that was away came back");
        }
    }

    private static void submit(RaftCluster cluster, int commands, int... group) {
        cluster.agree("a server went away", group);
        int leader = cluster.awaitLeader("a command was applied", group);
        for (int i = 0; i < commands; i++) {
            cluster.submit(leader, cluster.command());
        }
        cluster.agree("several commands were submitted", group);
    }

    private static void requireShortLogs(RaftCluster cluster) {
        for (int id : cluster.everybody()) {
            int length = cluster.disk(id).log().size();
            if (length > LONGEST_LOG) {
                throw Violation.of(
                        "log",
                        "A server's log grew beyond 60 entries although compact() was called every ten entries.",
                        "S" + id + "'s log has " + length + " entries, although compact() was called every "
                                + EVERY + " entries. The limit is " + LONGEST_LOG + ".");
            }
        }
    }
}
