package dev.assay.labs.raftlog.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.simulator.Act;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Servers crash, and lose everything but their disks: what MIT's 6.5840 tests as part 3C. */
@Part(id = "G", title = "Persistence")
final class Persistence {
    /** More outside effects than any sane handler of one request with three entries has. */
    private static final int EFFECTS = 9;

    private static final LinkOptions LOSSY =
            LinkOptions.delay(0, 27_000).withLoss(100).withDuplicates(50, 100_000);
    private static final LinkOptions REORDERING = LOSSY.withStragglers(600, 200, 2_200);

    @Test
    @Check(
            id = "U4",
            title = "Entries that a follower has acknowledged survive a crash at any point",
            points = 6,
            schedules = 1,
            feedback = Feedback.TRACE,
            keeps = "deterministic; storms find a crash after an answer only by luck")
    void acknowledged(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int effects = 0; effects <= EFFECTS; effects++) {
                Optional<StartingState> state = StartingState.draw(schedule.part("crash", effects));
                long[] log = state.map(StartingState::log).orElse(new long[] {1, 1, 2, 2});
                int shared = state.map(StartingState::shared).orElse(2);
                long[] repaired = Arrays.copyOf(log, shared + 3);
                Arrays.fill(repaired, shared, repaired.length, 4);
                Bench bench = new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), log).boot();
                AppendEntries request = Bench.append(4, shared, Math.min(shared, 1), shared, 4, 4, 4);
                bench.cluster().world().crashInNextHandler(0, effects);
                bench.deliver(1, request);
                boolean isPromised = bench.server()
                        .hasSent(0, message -> message instanceof AppendEntriesReply reply && reply.success());
                bench.boot();
                if (isPromised) {
                    OneServer.requireLog(bench, "it had acknowledged entries, and then crashed", repaired);
                }
                if (!bench.applied().isEmpty()) {
                    throw Violation.of(
                            "apply",
                            "A server applied entries at boot, before any leader had told it that they are committed.");
                }
                OneServer.accepted(bench, 1, request);
                OneServer.requireLog(bench, "the leader repeated a request after its crash", repaired);
                bench.runFor(20);
                OneServer.requireApplied(bench, IntStream.rangeClosed(1, shared).mapToObj(i -> "t1i" + i).toList());
                votesOnce(new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), 1, 3).boot(), effects);
            }
            remembers(new Bench(solution, 3, schedule, new HardState(3, RaftNode.NONE), 1, 3).boot());
        });
    }

    /** S0 crashes while it answers one candidate, and is asked by another; M2 counts its votes. */
    private static void votesOnce(Bench bench, int effects) {
        bench.cluster().world().crashInNextHandler(0, effects);
        bench.deliver(1, new RequestVote(5, 2, 3));
        bench.boot().deliver(2, new RequestVote(5, 2, 3)).runFor(20);
    }

    /** Terms and votes are promises, too; M2 and M3 know what S0 has said before its crashes. */
    private static void remembers(Bench bench) {
        bench.ask(1, new RequestVote(5, 2, 3), RequestVoteReply.class);
        bench.restart().ask(2, new RequestVote(5, 2, 3), RequestVoteReply.class);
        bench.ask(2, Bench.append(9, 2, 3, 0), AppendEntriesReply.class);
        bench.restart().server().requireAnswerUnlessOld(1, new RequestVote(8, 2, 3), RequestVoteReply.class);
    }

    @Test
    @Check(
            id = "G1",
            title = "Three servers that all restart continue where they left off",
            points = 2,
            schedules = 6,
            keeps = "MIT's TestPersist1")
    void everybodyRestarts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            crash(cluster, 0, 1, 2);
            cluster.boot().agree("all three servers had crashed and booted again");
            int first = cluster.awaitLeader("a command was applied");
            crash(cluster, first);
            cluster.boot().agree("the leader had crashed and booted again");
            int second = cluster.awaitLeader("a command was applied");
            crash(cluster, second);
            long missed = cluster.agree("the leader crashed", cluster.allBut(second));
            cluster.boot().awaitApplied(missed, "the old leader booted again");
            int third = cluster.allBut(cluster.awaitLeader("the old leader booted again"))[0];
            crash(cluster, third);
            cluster.agree("a follower crashed", cluster.allBut(third));
            cluster.boot().agree("the follower booted again");
        });
    }

    private static void crash(RaftCluster cluster, int... ids) {
        for (int id : ids) {
            cluster.world().crash(id);
        }
    }

    @Test
    @Check(
            id = "G2",
            title = "Five servers lose nothing while different ones are down each time",
            points = 2,
            schedules = 6,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestPersist2")
    void shifts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 5, schedule).boot();
            for (int round = 0; round < 4; round++) {
                cluster.agree("five servers were up");
                int leader = cluster.awaitLeader("a command was applied");
                int one = (leader + 1) % 5;
                int two = (leader + 2) % 5;
                crash(cluster, one, two);
                cluster.agree("two of five servers crashed", cluster.allBut(one, two));
                crash(cluster, leader, (leader + 3) % 5, (leader + 4) % 5);
                cluster.world().boot(one);
                cluster.world().boot(two);
                cluster.runFor(700);
                int back = (leader + 3) % 5;
                cluster.world().boot(back);
                cluster.agree("three of five servers had booted again", one, two, back);
                cluster.boot();
            }
            cluster.agree("all five servers had booted again");
        });
    }

    @Test
    @Check(
            id = "G3",
            title = "A leader that was cut off, crashed and came back follows the new leader",
            points = 2,
            schedules = 8,
            keeps = "MIT's TestPersist3")
    @AlsoRuns(stress = "ReplicationStress#crashPoints", schedules = 1)
    void cutAndCrashed(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = RaftCluster.checked(solution, 3, schedule).boot();
            cluster.agree("three servers booted");
            int leader = cluster.awaitLeader("a command was applied");
            int away = (leader + 2) % 3;
            int other = (leader + 1) % 3;
            cluster.network().isolate(away);
            cluster.agree("a follower was cut off", leader, other);
            cluster.submit(leader, cluster.command());
            crash(cluster, leader, other);
            cluster.network().heal();
            cluster.world().boot(other);
            cluster.agree("one of two crashed servers met the one that was cut off", other, away);
            cluster.boot().agree("the old leader booted again");
        });
    }

    @Test
    @Check(
            id = "G4",
            title = "Leaders crash repeatedly in the middle of their handlers",
            points = 4,
            schedules = 12,
            feedback = Feedback.TRACE,
            keeps = "crashes inside handlers of leaders, for mistakes that nobody thought of")
    void figureEight(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = StartingState.drawCluster(solution, 5, schedule).boot();
            if (StartingState.draw(schedule).isEmpty()) { // A command would repair the logs before the first crash.
                cluster.agree("five servers booted");
            }
            for (int round = 0; round < 150; round++) {
                for (int id : cluster.everybody()) {
                    if (cluster.leads(id)) {
                        cluster.submit(id, cluster.command());
                        strike(cluster, schedule, id, round);
                    }
                }
                RandomStream random = schedule.stream("round", round);
                cluster.runFor(random.chance(100) ? random.nextLong(0, 500) : random.nextLong(0, 13));
                int id = random.nextInt(5);
                if (alive(cluster) < 3 && !cluster.world().isAlive(id)) {
                    cluster.world().boot(id);
                }
            }
            settle(cluster, "the last of many leaders crashed");
        });
    }

    /** Crashes a leader now, or inside one of its next handlers, or not. */
    private static void strike(RaftCluster cluster, Schedule schedule, int leader, int round) {
        int how = schedule.choose(12, "crash", round);
        if (how == 1 || how == 2) {
            cluster.world().crash(leader);
        } else if (how > 2 && how < 8 && cluster.world().isAlive(leader)) {
            cluster.world().crashInNextHandler(leader, how - 3);
        }
    }

    private static long alive(RaftCluster cluster) {
        long alive = 0;
        for (int id : cluster.everybody()) {
            alive += cluster.world().isAlive(id) ? 1 : 0;
        }
        return alive;
    }

    /** Ends all trouble; then everybody has to agree again, and to know all that is committed. */
    static void settle(RaftCluster cluster, String since) {
        cluster.links(LinkOptions.LAN).world().calm();
        cluster.runFor(2_500); // what is still under way arrives
        cluster.agree(since);
        cluster.agree(since);
    }

    @Test
    @Check(
            id = "G5",
            title = "Servers agree on a network that loses and duplicates messages",
            points = 2,
            schedules = 6,
            keeps = "MIT's TestUnreliableAgree")
    void unreliable(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = StartingState.drawCluster(solution, 5, schedule).links(LOSSY).boot();
            for (int round = 0; round < 15; round++) {
                cluster.agree("five servers booted on a network that loses one message of ten");
                int leader = cluster.leaderAmong(cluster.everybody());
                for (int i = 0; leader != RaftNode.NONE && i < 4; i++) {
                    cluster.submit(leader, cluster.command());
                }
            }
            settle(cluster, "the network was repaired");
        });
    }

    @Test
    @Check(
            id = "G6",
            title = "Leaders are cut off repeatedly, and replies arrive seconds late",
            points = 3,
            schedules = 8,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestFigure8Unreliable")
    void lateAndCut(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = StartingState.drawCluster(solution, 5, schedule).links(LOSSY).boot();
            for (int round = 0; round < 100; round++) {
                if (round == 20) {
                    cluster.links(REORDERING);
                }
                RandomStream random = schedule.stream("round", round);
                int leader = cluster.leaderAmong(cluster.everybody());
                if (leader != RaftNode.NONE) {
                    cluster.submit(leader, cluster.command());
                    if (schedule.choose(4, "cut", round) == 1) {
                        cluster.network().isolate(leader);
                    }
                }
                cluster.runFor(random.chance(100) ? random.nextLong(0, 500) : random.nextLong(0, 50));
                if (schedule.choose(3, "mend", round) > 0) {
                    cluster.network().reconnect(random.nextInt(5));
                }
            }
            settle(cluster, "the network was repaired");
        });
    }

    @Test
    @Check(
            id = "G7",
            title = "Servers come and go while clients write",
            points = 2,
            schedules = 5,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestReliableChurn")
    @AlsoRuns(stress = "ReplicationStress#recoveries", schedules = 1)
    void churn(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> churn(StartingState.drawCluster(solution, 5, schedule), schedule));
    }

    @Test
    @Check(
            id = "G8",
            title = "Servers come and go while clients write, on a bad network",
            points = 2,
            schedules = 12,
            feedback = Feedback.TRACE,
            keeps = "MIT's TestUnreliableChurn")
    @AlsoRuns(stress = "ReplicationStress#follower", schedules = 30)
    @AlsoRuns(stress = "ReplicationStress#leader", schedules = 12)
    @AlsoRuns(stress = "ReplicationStress#faults", schedules = 3)
    @AlsoRuns(stress = "ReplicationStress#catchUp", schedules = 1)
    void churnUnreliable(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LinkOptions links = schedule.stream("links").chance(500) ? LOSSY : REORDERING;
            churn(StartingState.drawCluster(solution, 5, schedule).links(links), schedule);
        });
    }

    private static void churn(RaftCluster cluster, Schedule schedule) {
        cluster.boot();
        Clients clients = Clients.begin(cluster, 40);
        Plan.draw(schedule, 30, 400, random -> {
                    int id = random.nextInt(5);
                    return switch (random.nextInt(10)) {
                        case 0, 1 -> new Act.Isolate(id);
                        case 2, 3 -> new Act.Reconnect(id);
                        case 4 -> new Act.Crash(id);
                        case 5, 6 -> new Act.CrashInside(id, random.nextInt(5));
                        default -> new Act.Boot(id);
                    };
                })
                .run(cluster.world());
        clients.stop();
        settle(cluster, "the last of many servers came back");
    }
}
