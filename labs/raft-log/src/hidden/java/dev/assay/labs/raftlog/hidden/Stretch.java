package dev.assay.labs.raftlog.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What production systems add. Reported, worth no points. */
@Part(id = "S", title = "Stretch goals, for no points")
final class Stretch {
    @Test
    @Check(
            id = "S1",
            title = "Leadership transfer: another server with a complete log leads within half a second",
            schedules = 10,
            hint = "Bring its log up to date first, then tell it to campaign immediately (Raft thesis, section 3.10).",
            hintFor = {"transfer"},
            keeps = "a stretch goal")
    void transfer(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule).boot();
            cluster.agree("five servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            int next = cluster.allBut(leader)[schedule.stream("next").nextInt(4)];
            cluster.submit(leader, cluster.command());
            cluster.world().request(leader, "hand over to S" + next, node -> {
                node.transferLeadership(next);
                return true;
            });
            if (!cluster.world().runUntil(() -> cluster.leads(next), 500)) {
                throw Violation.of(
                        "transfer",
                        "The server that was to take over did not lead 500 ms after transferLeadership().",
                        "S" + leader + " was to hand over to S" + next + ", which does not lead after 500 ms.");
            }
            cluster.agree("the leadership was transferred");
        });
    }

    @Test
    @Check(
            id = "S2",
            title = "Linearizable reads without an entry in the log",
            schedules = 10,
            hint = "Confirm with a majority that you are still the leader, then read from the applied state (Raft"
                    + " thesis, section 6.4).",
            hintFor = {"read", "M17"},
            keeps = "a stretch goal")
    void read(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule).boot();
            cluster.agree("five servers booted");
            cluster.runFor(500);
            int leader = cluster.awaitLeader("a command was applied");
            long[] logs = logs(cluster);
            read(cluster, leader, 1);
            if (!cluster.world().runUntil(() -> cluster.hasAnswered(1), 500)) {
                throw Violation.of(
                        "read",
                        "A leader did not answer a read within 500 ms.",
                        "S" + leader + " leads and has not answered a read after 500 ms.");
            }
            if (!Arrays.equals(logs, logs(cluster))) {
                throw Violation.of("read", "A read made the servers write to their logs.");
            }
            cluster.network().isolate(leader);
            cluster.agree("the leader was cut off", cluster.allBut(leader));
            read(cluster, leader, 2); // it may still think that it leads; M17 looks at what it answers
            cluster.runFor(500);
            cluster.network().heal();
            cluster.runFor(1_000);
        });
    }

    private static void read(RaftCluster cluster, int id, long read) {
        cluster.expectRead(read);
        cluster.world().request(id, "read " + read, node -> {
            node.read(read);
            return true;
        });
    }

    private static long[] logs(RaftCluster cluster) {
        return Arrays.stream(cluster.everybody())
                .mapToLong(id -> cluster.disk(id).lastLogIndex())
                .toArray();
    }

    @Test
    @Check(
            id = "S3",
            title = "Membership: two of five leave, and then two of three are a majority",
            schedules = 10,
            hint = "A membership change is a log entry, and takes effect as soon as it is in the log (Raft thesis,"
                    + " chapter 4).",
            hintFor = {"members"},
            keeps = "a stretch goal")
    void members(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.ofChangingMembers(solution, 5, schedule).boot();
            int leader = cluster.awaitLeader("five servers booted");
            Set<Integer> members = new TreeSet<>(Set.of(0, 1, 2, 3, 4));
            int[] others = cluster.allBut(leader);
            for (int i = 0; i < 2; i++) {
                members.remove(others[i]);
                Set<Integer> rest = Set.copyOf(members);
                Submitted change =
                        cluster.world().request(leader, "members " + members, node -> node.changeMembers(rest));
                requireApplied(cluster, leader, change, "with all its members");
            }
            for (int i = 0; i < 3; i++) {
                cluster.world().crash(others[i]);
            }
            Submitted command = cluster.submit(leader, cluster.command());
            requireApplied(cluster, leader, command, "with two of its three members");
        });
    }

    private static void requireApplied(RaftCluster cluster, int leader, Submitted place, String how) {
        if (!place.accepted()
                || !cluster.world().runUntil(() -> cluster.isApplied(place.index(), leader), 1_000)) {
            throw Violation.of(
                    "members",
                    FixedText.of("A cluster ", how, " did not commit a new entry within a second."),
                    "A cluster " + how + " did not commit a new entry within a second.");
        }
    }
}
