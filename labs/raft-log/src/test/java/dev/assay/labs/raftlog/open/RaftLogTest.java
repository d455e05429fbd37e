package dev.assay.labs.raftlog.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.CheckedFollower;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.Traffic;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Small examples of the contract's rules. The tests describe what happens, and the testbed checks the servers after
 * every event. {@link CheckedFollower} also checks the reply, log, commitIndex and state machine after each request.
 */
@Part(id = "P", title = "Public tests")
final class RaftLogTest {
    @Test
    @Check(id = "P1", title = "Three servers agree on three commands", schedules = 5)
    void agrees(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            for (int i = 0; i < 3; i++) {
                cluster.agree("three servers booted");
            }
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "A follower accepts entries that match its log, and rejects others",
            hint = "Skip the entries that you already have. Delete from the first index at which the terms differ, if"
                    + " there is one, and then append all remaining entries. A rejected request changes nothing.",
            hintFor = {"log"})
    void follows(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, new HardState(4, RaftNode.NONE), 1, 3, 3).boot();
            answer(bench, Bench.append(4, 4, 4, 0, 4), false, "its log has no entry 4");
            answer(bench, Bench.append(4, 2, 4, 0, 4), false, "its entry 2 has term 3");
            requireLog(bench, "two rejected requests", 1L, 3L, 3L);
            answer(bench, Bench.append(4, 1, 1, 0, 4, 4), true, "its entry 1 has term 1");
            requireLog(bench, "a request with entries 2 and 3 of term 4", 1L, 4L, 4L);
            answer(bench, Bench.append(4, 0, 0, 0, 1), true, "prevLogIndex 0 matches every log");
            requireLog(bench, "a late request that has only entry 1", 1L, 4L, 4L);
        });
    }

    private static void answer(Bench bench, AppendEntries request, boolean fits, String because) {
        if (bench.ask(1, request, AppendEntriesReply.class).success() != fits) {
            throw Violation.of(
                    "answer",
                    FixedText.of(
                            "A follower ",
                            fits ? "refused a request that fits" : "accepted a request that does not fit",
                            " its log."),
                    "S0 " + (fits ? "rejected " : "accepted ") + request + ". It must " + (fits ? "accept" : "reject")
                            + " this request, because " + because + ".");
        }
    }

    private static void requireLog(Bench bench, String after, Long... terms) {
        List<Long> there = bench.disk().log().stream().map(entry -> entry.term()).toList();
        if (!there.equals(List.of(terms))) {
            throw Violation.of(
                    "log",
                    "A follower's log had the wrong entries after a request of its leader.",
                    "After " + after + ", S0's log has entries of the terms " + there + "; it should be "
                            + List.of(terms) + ".");
        }
    }

    @Test
    @Check(id = "P3", title = "A follower that was away catches up", schedules = 5)
    void catchesUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int away = cluster.allBut(cluster.awaitLeader("a command was applied"))[0];
            cluster.network().isolate(away);
            cluster.agree("a follower was cut off", cluster.allBut(away));
            cluster.agree("a follower was cut off", cluster.allBut(away));
            cluster.network().heal();
            cluster.agree("the follower came back");
        });
    }

    @Test
    @Check(
            id = "P4",
            title = "Entries of a cut-off leader are replaced by those that were committed without it",
            schedules = 5)
    void repairs(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            cluster.network().isolate(leader);
            cluster.submit(leader, cluster.command());
            cluster.submit(leader, cluster.command());
            cluster.agree("the leader was cut off", cluster.allBut(leader));
            cluster.network().heal();
            cluster.agree("the old leader came back");
        });
    }

    @Test
    @Check(id = "P5", title = "An entry of an older term is not committed by counting", schedules = 5)
    void figureEight(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule)
                    .disk(0, new HardState(4, RaftNode.NONE), 1, 2, 4)
                    .disk(1, new HardState(4, RaftNode.NONE), 1, 2)
                    .disk(2, new HardState(4, RaftNode.NONE), 1)
                    .disk(3, new HardState(4, RaftNode.NONE), 1)
                    .disk(4, new HardState(4, RaftNode.NONE), 1, 3);
            cluster.world().boot(0);
            cluster.world().boot(1);
            cluster.world().boot(2);
            cluster.awaitLeader("three of five servers booted", 0, 1, 2);
            cluster.runFor(1_000);
            cluster.boot().agree("the other two booted");
        });
    }

    @Test
    @Check(id = "P6", title = "Nothing is lost when all servers crash", schedules = 5)
    void survives(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            long last = cluster.agree("three servers booted");
            for (int id : cluster.everybody()) {
                cluster.world().crash(id);
            }
            cluster.boot().agree("all three servers had crashed and booted again");
            cluster.awaitApplied(last, "all three servers had crashed and booted again");
        });
    }

    @Test
    @Check(id = "P7", title = "A follower that was away for a long time gets a snapshot", schedules = 5)
    void installs(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).compactEvery(5).boot();
            cluster.agree("three servers booted");
            int away = cluster.allBut(cluster.awaitLeader("a command was applied"))[0];
            cluster.network().isolate(away);
            for (int i = 0; i < 7; i++) {
                cluster.agree("a follower was cut off", cluster.allBut(away));
            }
            cluster.network().heal();
            cluster.agree("the follower came back");
        });
    }

    /** S0 of three servers, not booted yet, with this term and entries of these terms on its disk. */
    private static Bench bench(RaftSolution solution, Schedule schedule, long term, long... logTerms) {
        return new Bench(solution, 3, schedule, new HardState(term, RaftNode.NONE), logTerms);
    }

    @Test
    @Check(
            id = "P8",
            title = "A follower stores new entries before it acknowledges them",
            hint = "Skip the entries that you already have. Delete from the first index at which the terms differ, if"
                    + " there is one, and then append all remaining entries. A rejected request changes nothing.",
            hintFor = {"log"})
    void appends(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CheckedFollower follower = new CheckedFollower(bench(solution, schedule, 1));
            // The arguments are term, prevLogIndex, prevLogTerm, leaderCommit, and the terms of the entries.
            follower.send(1, Bench.append(1, 0, 0, 0, 1, 1));
            follower.send(1, Bench.append(1, 2, 1, 0, 1));
            follower.send(1, Bench.append(1, 2, 1, 0, 1, 1)); // only its second entry is new
            follower.send(1, Bench.append(1, 2, 1, 0)); // a late heartbeat
        });
    }

    @Test
    @Check(
            id = "P9",
            title = "A follower rejects gaps, mismatches and old leaders",
            hint = "Skip the entries that you already have. Delete from the first index at which the terms differ, if"
                    + " there is one, and then append all remaining entries. A rejected request changes nothing.",
            hintFor = {"log"})
    void rejects(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CheckedFollower follower = new CheckedFollower(bench(solution, schedule, 3, 1, 2, 2));
            follower.send(1, Bench.append(3, 4, 2, 0, 3)); // entry 4 is missing
            follower.send(1, Bench.append(3, 3, 3, 0)); // a heartbeat is checked too
            follower.send(1, Bench.append(3, 1, 2, 0, 3)); // so is the first entry
            follower.send(2, Bench.append(2, 3, 2, 0, 2)); // the log matches, but the term is old
        });
    }

    @Test
    @Check(
            id = "P10",
            title = "Only a conflict deletes entries, and it deletes all later ones",
            hint = "Skip the entries that you already have. Delete from the first index at which the terms differ, if"
                    + " there is one, and then append all remaining entries. A rejected request changes nothing.",
            hintFor = {"log"})
    void truncates(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CheckedFollower follower = new CheckedFollower(bench(solution, schedule, 3, 1, 2, 2, 2));
            follower.send(1, Bench.append(3, 0, 0, 0, 1, 2));
            follower.send(1, Bench.append(3, 1, 1, 0, 2, 3));
            // The command is the same as that of entry 3, but the term is not.
            follower.send(2, new AppendEntries(4, 2, 2, List.of(new LogEntry(4, "t3i3")), 0));
        });
    }

    @Test
    @Check(id = "P11", title = "Terms, votes and the election timer still follow the rules")
    void elections(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, schedule, 3, 1, 3);
            CheckedFollower follower = new CheckedFollower(bench);
            bench.ask(1, new RequestVote(4, 5, 2), RequestVoteReply.class); // a longer but older log
            bench.cluster().world().crash(0);
            follower.boot();
            long term = bench.server().awaitCampaign("its boot", 1_200);
            for (int beat = 0; beat < 12; beat++) {
                follower.send(1, Bench.append(term, 7, term, 0));
                bench.runFor(70);
                Require.equal(
                        "role",
                        "The role of a server that rejects a request of its leader every 100 ms",
                        Role.FOLLOWER,
                        bench.status().role());
            }
            if (schedule.includes("old candidate")) {
                bench(solution, schedule, 3).boot().ask(2, new RequestVote(2, 0, 0), RequestVoteReply.class);
            }
        });
    }

    @Test
    @Check(
            id = "P12",
            title = "A follower applies committed entries once and in order",
            hint = "After you accept a request, commitIndex becomes the smaller of leaderCommit and the index of the"
                    + " request's last entry, unless it is already higher. A rejected request changes nothing."
                    + " status() must report commitIndex.",
            hintFor = {"commit"})
    void applies(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CheckedFollower follower = new CheckedFollower(bench(solution, schedule, 2));
            follower.send(1, Bench.append(2, 0, 0, 2, 1, 1, 2));
            follower.send(1, Bench.append(2, 3, 2, 3));
            follower.send(1, Bench.append(2, 3, 2, 3));
            follower.send(1, Bench.append(2, 3, 2, 5, 2, 2));
        });
    }

    @Test
    @Check(
            id = "P13",
            title = "A follower commits only what matches, and never less than before",
            hint = "After you accept a request, commitIndex becomes the smaller of leaderCommit and the index of the"
                    + " request's last entry, unless it is already higher. A rejected request changes nothing."
                    + " status() must report commitIndex.",
            hintFor = {"commit"})
    void commitsWhatMatches(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            CheckedFollower follower = new CheckedFollower(bench(solution, schedule, 3, 1, 1, 1));
            follower.send(1, Bench.append(3, 3, 3, 3)); // rejected
            follower.send(1, Bench.append(3, 2, 1, 3)); // says nothing about entry 3
            follower.send(1, Bench.append(3, 1, 1, 3)); // a late heartbeat
            follower.send(2, Bench.append(2, 3, 1, 3)); // an old leader
            follower.send(2, Bench.append(4, 2, 1, 1)); // a new leader that knows less
        });
    }

    @Test
    @Check(id = "P14", title = "After a restart, entries wait until they are committed again")
    void appliesAgain(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, schedule, 1, 1, 1, 1);
            CheckedFollower follower = new CheckedFollower(bench);
            follower.send(1, Bench.append(1, 3, 1, 2));
            bench.cluster().world().crash(0);
            follower.boot();
            follower.send(1, Bench.append(1, 3, 1, 2));
        });
    }

    @Test
    @Check(
            id = "P15",
            title = "A leader appends commands and sends them to its followers",
            hint = "In sendLog, send all entries from the follower's next index on, with the index and term of the"
                    + " entry before them. Keep sending them with every heartbeat until the follower acknowledges"
                    + " them.",
            hintFor = {"send"})
    void copies(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).checkEachServer().boot();
            int leader = cluster.awaitLeader("three servers booted");
            cluster.submit(cluster.allBut(leader)[0], "refused");
            for (String command : List.of("first", "again", "again")) {
                long index = cluster.submit(leader, command).index();
                Require.equal(
                        "submit",
                        "The index of the last entry on a leader's disk after submit()",
                        index,
                        cluster.disk(leader).lastLogIndex());
            }
            awaitEqualLogs(cluster, "three commands were submitted");
        });
    }

    private static void awaitEqualLogs(RaftCluster cluster, String since) {
        BooleanSupplier areEqual = () -> IntStream.of(cluster.everybody())
                .allMatch(id -> cluster.disk(id).log().equals(cluster.disk(0).log()));
        Require.that(
                "send",
                cluster.world().runUntil(areEqual, 5_000),
                FixedText.of("A follower's log still differed from its leader's 5 s after ", since, "."));
    }

    @Test
    @Check(
            id = "P16",
            title = "Entries that were lost are sent again",
            hint = "A follower has an entry only once it has acknowledged it. Until then, the heartbeats must carry"
                    + " the entry again, or lead to a rejection that makes you go back.",
            hintFor = {"send"})
    void resends(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            int leader = cluster.awaitLeader("three servers booted");
            cluster.runFor(50).network().isolate(cluster.allBut(leader)[0]);
            cluster.submit(leader, "first");
            cluster.submit(leader, "second");
            cluster.runFor(120).network().heal();
            awaitEqualLogs(cluster, "the messages with two entries were lost");
        });
    }

    @Test
    @Check(
            id = "P17",
            title = "A leader repairs an empty or conflicting log with few rejections",
            hint = "A new leader starts with a matchIndex of 0 for each follower. After a rejection, lower the"
                    + " follower's next index and send again. To skip a whole term at once, let the rejection name"
                    + " the index at which the conflicting term starts, or the end of the follower's log.",
            hintFor = {"send", "M10"})
    void backsUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            long[] leaderLog = LongStream.range(0, 24).map(i -> i < 12 ? 2 : 3).toArray();
            for (int conflicting : List.of(0, 20)) {
                long[] followerLog = LongStream.generate(() -> 1).limit(conflicting).toArray();
                RaftCluster cluster = RaftCluster.checked(solution, 2, schedule)
                        .links(LinkOptions.delay(1_000, 1_000))
                        .disk(0, new HardState(3, RaftNode.NONE), leaderLog)
                        .disk(1, new HardState(3, RaftNode.NONE), followerLog);
                Traffic traffic = new Traffic(cluster);
                cluster.submit(cluster.boot().awaitLeader("two servers with different logs booted"), "new");
                awaitEqualLogs(cluster, "the leader was elected");
                traffic.requireFewRefusals();
            }
        });
    }

    @Test
    @Check(
            id = "P18",
            title = "A majority is one of one, three of four, and three of five",
            hint = "Commit an entry as soon as more than half of all servers have it. Your own disk counts, and in a"
                    + " cluster of one no reply ever arrives.",
            hintFor = {"progress"})
    void majorities(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster.checked(solution, 1, schedule).boot().agree("the only server booted");
            for (int size : List.of(4, 5)) {
                RaftCluster cluster = RaftCluster.checked(solution, size, schedule).boot();
                int leader = cluster.awaitLeader("the servers booted");
                int[] followers = cluster.allBut(leader);
                IntStream.of(followers).skip(1).forEach(cluster.network()::isolate);
                cluster.submit(leader, "on two disks");
                cluster.runFor(120).network().reconnect(followers[1]);
                cluster.agree("three servers were connected", leader, followers[0], followers[1]);
            }
        });
    }

    @Test
    @Check(
            id = "P19",
            title = "A late reply does not acknowledge a newer entry",
            hint = "Ignore replies of other terms. Take a follower's progress from the reply's matchIndex, because"
                    + " your log may have grown since the request was sent.",
            hintFor = {"commit"})
    void lateReplies(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, schedule, 2).boot();
            long term = bench.makeLeader();
            AppendEntries heartbeat = bench.server().await(0, 1, AppendEntries.class, 1_000);
            Require.that("send", heartbeat != null, "A new leader sent a follower no AppendEntries for a second.");
            long index = bench.submit("new");
            bench.deliver(1, Bench.accepted(heartbeat));
            bench.deliver(2, new AppendEntriesReply(term - 1, true, 0, index, 0, 0)).runFor(120);
            Require.that(
                    "commit",
                    bench.status().commitIndex() < index,
                    "A leader committed an entry that no follower has. It had received only the reply to an earlier"
                            + " heartbeat and a reply of an older term.");
        });
    }

    @Test
    @Check(
            id = "P20",
            title = "Entries are sent once, and an idle cluster sends only heartbeats",
            hint = "Send a follower only the entries that it has not acknowledged. An idle leader sends only"
                    + " heartbeats, does not answer their replies, and writes nothing to its disk.",
            hintFor = {"M10"})
    void traffic(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            Traffic traffic = new Traffic(cluster.runFor(500));
            for (int i = 0; i < 6; i++) {
                cluster.agreeOn("0123456789", "a command was submitted");
            }
            traffic.requireSentOnce(6 * 10);
            cluster.runFor(1_000);
            traffic.requireQuiet();
        });
    }

    @Test
    @Check(
            id = "P21",
            title = "A server compacts its log, and restarts from the snapshot",
            hint = "compact() saves the given state with the given index and the term of that entry, and leaves later"
                    + " entries alone. Afterwards, entries that the snapshot covers count as matching.",
            hintFor = {"log"})
    void compacts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, schedule, 3, 1, 1, 2, 2, 2);
            CheckedFollower follower = new CheckedFollower(bench);
            follower.send(1, Bench.append(3, 5, 2, 4));
            follower.compact(2, "after 2");
            follower.compact(3, "after 3");
            Snapshot saved = bench.disk().snapshot();
            if (!saved.equals(new Snapshot(2, 1, "after 2"))) { // a server may lag one call behind
                Require.equal("log", "The snapshot on the disk after compact(3)", new Snapshot(3, 2, "after 3"), saved);
            }
            follower.compact(2, "after 2");
            follower.send(1, Bench.append(3, 1, 1, 5, 1, 2, 2, 2, 3)); // starts inside the snapshot
            bench.cluster().world().crash(0);
            follower.boot();
            follower.send(1, Bench.append(3, 6, 3, 6));
        });
    }

    @Test
    @Check(
            id = "P22",
            title = "A follower installs a new snapshot, and acknowledges an old one",
            hint = "Install a snapshot only if it has your term and goes beyond your commitIndex. Then save it,"
                    + " restore it, and set commitIndex to its index. Do the last two again after every boot.",
            hintFor = {"log", "commit"})
    void acceptsSnapshots(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, schedule, 3, 1, 1, 2);
            CheckedFollower follower = new CheckedFollower(bench);
            follower.send(2, new InstallSnapshot(2, 6, 2, 0, "after 6", true)); // an old leader
            follower.send(1, new InstallSnapshot(3, 7, 3, 0, "after 7", true));
            follower.send(1, Bench.append(3, 7, 3, 9, 3, 3));
            follower.send(1, new InstallSnapshot(3, 8, 3, 0, "after 8", true)); // ends before commitIndex
            bench.cluster().world().crash(0);
            follower.boot();
        });
    }

    @Test
    @Check(id = "P23", title = "A server that was down gets a snapshot and the entries after it")
    void continuesAfterSnapshot(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).compactEvery(3).checkEachServer().boot();
            int leader = cluster.awaitLeader("three servers booted");
            int down = cluster.allBut(leader)[0];
            cluster.world().crash(down);
            for (int i = 0; i < 7; i++) {
                cluster.submit(leader, cluster.command());
            }
            cluster.agree("a follower crashed", cluster.allBut(down));
            cluster.boot().agree("the follower booted again");
            if (schedule.includes("entries between snapshots")) {
                // Unlike agree(), this does not retry, so a later snapshot cannot deliver both commands.
                for (int i = 0; i < 2; i++) {
                    int current = cluster.awaitLeader("a command was applied");
                    long index = cluster.submit(current, cluster.command()).index();
                    cluster.awaitApplied(index, "a follower had installed a snapshot");
                }
            }
        });
    }
}
