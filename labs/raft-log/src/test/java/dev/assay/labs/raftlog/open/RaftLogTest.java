package dev.assay.labs.raftlog.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Seven tests to work with. The hidden ones ask the same questions with other numbers, and many more. */
@Part(id = "P", title = "Public tests")
final class RaftLogTest {
    @Test
    @Check(
            id = "P1",
            title = "Three servers agree on three commands",
            schedules = 5,
            hint = "A leader appends the command, sends it to its followers, counts their acknowledgements, and"
                    + " tells them what is committed.")
    void agrees(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
            for (int i = 0; i < 3; i++) {
                cluster.agree("three servers booted");
            }
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "A follower accepts entries that match its log, and rejects others",
            hint = "Compare the entry that precedes the new ones. Delete entries only where the terms differ.")
    void follows(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, new HardState(4, RaftNode.NONE), 1, 3, 3).boot();
            answer(bench, Bench.append(4, 4, 4, 0, 4), false, "there is no entry 4 before the new one");
            answer(bench, Bench.append(4, 2, 4, 0, 4), false, "entry 2 is of term 3");
            requireLog(bench, 1L, 3L, 3L);
            answer(bench, Bench.append(4, 1, 1, 0, 4, 4), true, "entry 1 is of term 1");
            requireLog(bench, 1L, 4L, 4L);
            answer(bench, Bench.append(4, 0, 0, 0, 1), true, "it is an old request");
            requireLog(bench, 1L, 4L, 4L);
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
                    "S0 " + (fits ? "refuses " : "accepts ") + request + "; it should " + (fits ? "accept" : "refuse")
                            + " it: " + because + ".");
        }
    }

    private static void requireLog(Bench bench, Long... terms) {
        List<Long> there = bench.disk().log().stream().map(entry -> entry.term()).toList();
        if (!there.equals(List.of(terms))) {
            throw Violation.of(
                    "log",
                    "A follower's log had the wrong entries after a request of its leader.",
                    "S0's log has entries of the terms " + there + "; it should be " + List.of(terms) + ".");
        }
    }

    @Test
    @Check(
            id = "P3",
            title = "A follower that was away catches up",
            schedules = 5,
            hint = "A rejection means that the follower lacks more entries than you assumed. Go back until the logs"
                    + " match.")
    void catchesUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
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
            schedules = 5,
            hint = "If the terms differ at an index, the follower deletes that entry and all entries after it.")
    void repairs(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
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
    @Check(
            id = "P5",
            title = "An entry of an older term is not committed by counting",
            schedules = 5,
            hint = "Count copies only for entries of the leader's own term (figure 8 of the Raft paper).")
    void figureEight(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule)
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
    @Check(
            id = "P6",
            title = "Nothing is lost when all servers crash",
            schedules = 5,
            hint = "After a boot, the log is read from the disk and the state machine is empty.")
    void survives(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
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
    @Check(
            id = "P7",
            title = "A follower that was away for a long time gets a snapshot",
            schedules = 5,
            hint = "If you have discarded the entry that precedes a follower's next one, you cannot send it an"
                    + " AppendEntries.")
    void installs(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).compactEvery(5).boot();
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
}
