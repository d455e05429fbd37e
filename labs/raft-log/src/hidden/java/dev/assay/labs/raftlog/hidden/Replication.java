package dev.assay.labs.raftlog.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.Traffic;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import org.junit.jupiter.api.Test;

/** Whole clusters that replicate a log: what MIT's 6.5840 tests as part 3B. */
@Part(id = "F", title = "Log replication")
final class Replication {
    private static final long IN_PEACE_MILLIS = 1_000;

    @Test
    @Check(
            id = "F1",
            title = "Three servers agree on a sequence of commands",
            points = 3,
            schedules = 8,
            keeps = "MIT's TestBasicAgree, the first thing that a student sees work")
    void basicAgree(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            for (int i = 0; i < 3; i++) {
                int leader = cluster.awaitLeader("a command was applied");
                for (int follower : cluster.allBut(leader)) {
                    Submitted refused = cluster.submit(follower, cluster.command());
                    if (refused.accepted()) {
                        throw Violation.of(
                                "submit",
                                "A follower accepted a command.",
                                "S" + follower + " accepted a command, but S" + leader + " is the leader.");
                    }
                }
                long next = cluster.disk(leader).lastLogIndex() + 1;
                Submitted place = cluster.submit(leader, cluster.command());
                requirePlace(cluster, leader, place, next);
                if (!cluster.world().runUntil(
                        () -> cluster.isApplied(place.index(), cluster.everybody()), IN_PEACE_MILLIS)) {
                    throw Violation.of(
                            "progress",
                            "A command that was submitted to the leader of a healthy cluster had not reached every"
                                    + " state machine after one second.",
                            "A command submitted to a healthy cluster has not reached every state machine after "
                                    + IN_PEACE_MILLIS
                                    + " ms.");
                }
            }
        });
    }

    private static void requirePlace(RaftCluster cluster, int leader, Submitted place, long index) {
        Submitted right = new Submitted(true, index, cluster.status(leader).term());
        if (!right.equals(place)) {
            throw Violation.of(
                    "submit",
                    "A leader did not answer a new command with accepted, the index of its new entry, and its term.",
                    "S" + leader + " is the leader, and its submit() returned " + place + " instead of " + right + ".");
        }
    }

    @Test
    @Check(
            id = "F2",
            title = "A command is sent to each follower once",
            points = 2,
            schedules = 2,
            hint = "Send a follower only the entries that it has not acknowledged. An idle leader sends only"
                    + " heartbeats, does not answer their replies, and writes nothing to its disk.",
            hintFor = {"M10"},
            keeps = "the only bound on how much is sent")
    void bytes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            cluster.runFor(500);
            Traffic traffic = new Traffic(cluster);
            String padding = "x".repeat(5_000);
            for (int i = 0; i < 10; i++) {
                cluster.agreeOn(cluster.command() + padding, "a long command was submitted");
            }
            traffic.requireSentOnce(10 * 5_000);
        });
    }

    @Test
    @Check(
            id = "F3",
            title = "Two of three servers commit without a follower, but one alone never does",
            points = 3,
            schedules = 8,
            keeps = "MIT's TestFollowerFailure")
    void followerFailure(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            int[] followers = cluster.allBut(leader);
            cluster.network().isolate(followers[0]);
            cluster.agree("one of three was cut off", leader, followers[1]);
            cluster.agree("one of three was cut off", leader, followers[1]);
            cluster.network().isolate(followers[1]);
            requireNoCommit(cluster, leader, "two of three servers are cut off");
            cluster.network().heal();
            cluster.agree("three servers were reconnected");
            RaftCluster single = RaftCluster.checked(solution, 1, schedule).boot();
            single.world().runUntil(() -> single.leads(0), RaftCluster.PROGRESS_WITHIN_MILLIS);
            Submitted place = single.submit(0, single.command());
            if (!place.accepted()
                    || !single.world().runUntil(() -> single.isApplied(place.index(), 0), IN_PEACE_MILLIS)) {
                throw Violation.of(
                        "progress", "A cluster of one server committed nothing, although one server is its majority.");
            }
        });
    }

    private static void requireNoCommit(RaftCluster cluster, int leader, String because) {
        long before = cluster.committed();
        cluster.submit(leader, cluster.command());
        cluster.runFor(2_000);
        if (cluster.committed() > before) {
            throw Violation.of(
                    "quorum",
                    FixedText.of("A command was committed although ", because, "."),
                    "A command was committed, although " + because + ".");
        }
    }

    @Test
    @Check(
            id = "F4",
            title = "Two of three servers commit without their old leader, but one alone never does",
            points = 3,
            schedules = 8,
            keeps = "MIT's TestLeaderFailure")
    void leaderFailure(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int first = cluster.awaitLeader("a command was applied");
            cluster.network().isolate(first);
            int[] others = cluster.allBut(first);
            cluster.agree("the leader of three was cut off", others);
            int second = cluster.awaitLeader("a command was applied", others);
            cluster.agree("the leader of three was cut off", others);
            cluster.network().isolate(second);
            long before = cluster.committed();
            for (int id : cluster.everybody()) {
                cluster.submit(id, cluster.command());
            }
            cluster.runFor(2_000);
            if (cluster.committed() > before) {
                throw Violation.of(
                        "quorum", "A command was committed, although no two of three servers are connected.");
            }
            cluster.network().heal();
            cluster.agree("three servers were reconnected");
        });
    }

    @Test
    @Check(
            id = "F5",
            title = "A follower that was away catches up",
            points = 3,
            schedules = 8,
            keeps = "MIT's TestFailAgree, the plainest test of a follower that catches up")
    @AlsoRuns(stress = "ReplicationStress#majorities", schedules = 3)
    @AlsoRuns(stress = "ReplicationStress#sizes", schedules = 1)
    void catchUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            int away = cluster.allBut(leader)[schedule.stream("who").nextInt(2)];
            cluster.network().isolate(away);
            for (int i = 0; i < 4; i++) {
                cluster.agree("a follower was cut off", cluster.allBut(away));
                cluster.runFor(250);
            }
            cluster.network().heal();
            cluster.agree("the follower came back");
            cluster.agree("the follower came back");
        });
    }

    @Test
    @Check(
            id = "F6",
            title = "Two of five servers commit nothing, and continue when the others are back",
            points = 3,
            schedules = 8,
            keeps = "MIT's TestFailNoAgree")
    void noQuorum(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule).boot();
            cluster.agree("five servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            for (int i = 1; i <= 3; i++) {
                cluster.network().isolate((leader + i) % 5);
            }
            requireNoCommit(cluster, leader, "three of five servers are cut off");
            cluster.network().heal();
            cluster.agree("five servers were reconnected");
            cluster.agree("five servers were reconnected");
        });
    }

    @Test
    @Check(
            id = "F7",
            title = "Commands that arrive at the same moment are all committed",
            points = 2,
            schedules = 8,
            keeps = "the only test of commands that come together")
    void concurrent(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            long first = cluster.disk(leader).lastLogIndex() + 1;
            long last = first;
            for (int i = 0; i < 8; i++) {
                last = first + i;
                requirePlace(cluster, leader, cluster.submit(leader, i < 6 ? cluster.command() : "twice"), last);
            }
            long all = last;
            if (!cluster.world().runUntil(() -> cluster.isApplied(all, cluster.everybody()), IN_PEACE_MILLIS)) {
                throw Violation.of(
                        "progress",
                        "Commands that were submitted at the same moment had not all reached every state machine"
                                + " after one second.",
                        "Eight commands that were submitted together were not applied by every server after "
                                + IN_PEACE_MILLIS + " ms.");
            }
        });
    }

    @Test
    @Check(
            id = "F8",
            title = "Entries of a cut-off leader are replaced by those that were committed without it",
            points = 3,
            schedules = 12,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestRejoin, the plainest conflict of two logs")
    void rejoin(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int first = cluster.awaitLeader("a command was applied");
            cluster.network().isolate(first);
            for (int i = 0; i < 3; i++) {
                cluster.submit(first, cluster.command());
            }
            int[] others = cluster.allBut(first);
            cluster.agree("the leader was cut off", others);
            int second = cluster.awaitLeader("a command was applied", others);
            cluster.network().isolate(second);
            cluster.network().reconnect(first);
            cluster.agree("the old leader came back, and its successor was cut off", cluster.allBut(second));
            cluster.network().heal();
            cluster.agree("all three servers were reconnected");
        });
    }

    @Test
    @Check(
            id = "F9",
            title = "Logs with fifty wrong entries are repaired with few messages",
            points = 3,
            schedules = 4,
            feedback = Feedback.TRACE,
            hint = "Do not go back one entry at a time. Let the rejection name the index at which the conflicting"
                    + " term starts, or the end of the follower's log, and continue from there.",
            hintFor = {"M10"},
            keeps = "MIT's TestBackup, with real leaders in place of preset logs")
    void backUp(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule).boot();
            cluster.agree("five servers booted");
            int first = cluster.awaitLeader("a command was applied");
            int companion = (first + 1) % 5;
            int[] others = cluster.allBut(first, companion);
            cluster.network().split(first, companion);
            submit(cluster, first, 50); // lost: two of five
            cluster.runFor(200);
            int second = cluster.awaitLeader("the cluster was split, on the side of three", others);
            submit(cluster, second, 50);
            cluster.agree("the cluster was split, on the side of three", others);
            second = cluster.awaitLeader("a command was applied", others);
            int third = others[0] == second ? others[1] : others[0];
            cluster.network().isolate(third);
            submit(cluster, second, 50); // lost again
            cluster.runFor(200);
            cluster.network().heal();
            for (int id : others) {
                if (id != third) {
                    cluster.network().isolate(id);
                }
            }
            int[] last = {first, companion, third};
            Traffic traffic = new Traffic(cluster);
            cluster.agree("two cut-off servers were reconnected to a third", last);
            traffic.requireMessages(400, "the repair of two logs with fifty wrong entries");
            cluster.network().heal();
            traffic.reset();
            cluster.agree("all five servers were reconnected");
            traffic.requireMessages(400, "the repair of the last two logs");
        });
    }

    private static void submit(RaftCluster cluster, int leader, int commands) {
        for (int i = 0; i < commands; i++) {
            cluster.submit(leader, cluster.command());
        }
    }

    @Test
    @Check(
            id = "F10",
            title = "An election, twelve commands and an idle period need few messages",
            points = 2,
            schedules = 4,
            hint = "Send a follower only the entries that it has not acknowledged. An idle leader sends only"
                    + " heartbeats, does not answer their replies, and writes nothing to its disk.",
            hintFor = {"M10"})
    @AlsoRuns(stress = "ReplicationStress#limits", schedules = 1)
    void economy(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule);
            Traffic traffic = new Traffic(cluster);
            cluster.boot().awaitLeader("three servers booted");
            traffic.requireMessages(60, "an election of three servers");
            cluster.agree("three servers booted");
            cluster.runFor(300);
            int leader = cluster.awaitLeader("a command was applied");
            traffic.reset();
            submit(cluster, leader, 12);
            cluster.awaitApplied(cluster.disk(leader).lastLogIndex(), "twelve commands were submitted");
            // To each of two followers at most three requests for each command, with their answers.
            traffic.requireMessages(12 * 2 * 3 * 2, "twelve commands");
            cluster.runFor(1_000);
            traffic.requireQuiet();
        });
    }
}
