package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.Cluster;
import dev.assay.simulator.LinkOptions;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Steers a connected cluster of at least three servers into a {@link Start}. */
final class Preparation {
    private static final long ROUND_TRIP_MILLIS = 2 * Steering.HOP_MILLIS;

    private final PaxosCluster cluster;
    private final Cluster<Record, ?, ?> world;
    private final Steering steering;
    private final int leader;
    private final int[] followers;

    /** Offers a command, so that there is a leader. */
    Preparation(PaxosCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        steering = new Steering(cluster);
        decide(1);
        world.runFor(ROUND_TRIP_MILLIS);
        leader = cluster.presumedLeader();
        followers = cluster.allBut(leader);
    }

    /** The server that led before the state was reached. */
    int leader() {
        return leader;
    }

    /** Where a state has a minority, it consists of the followers with the highest ids. */
    void reach(Start start, int commands) {
        int[] minority = Arrays.copyOfRange(followers, cluster.size() / 2, followers.length);
        Steering.runOnlyTimersOf(cluster, leader);
        switch (start) {
            case EMPTY -> {}
            case SETTLED -> {
                releaseTimers(followers);
                decide(commands);
                world.runFor(2 * Steering.HEARTBEAT_MILLIS);
            }
            case LAGGING_FOLLOWERS -> decideWithout(minority, commands);
            case LAGGING_CANDIDATES -> {
                decideWithout(minority, commands);
                releaseTimers(minority);
                world.runFor(2_000);
            }
            case BACKLOG -> proposeInVain(commands);
            case UNANSWERED -> {
                cluster.partition(minority);
                loseAnswers();
                propose(commands);
            }
            case HOLE -> {
                proposeInVain(commands);
                cluster.network().heal();
                propose(1);
                world.runFor(ROUND_TRIP_MILLIS);
            }
            case GAPS -> leaveGaps(commands);
            case LOSSY_BURST -> {
                cluster.network().options(LinkOptions.LAN.withLoss(150));
                propose(Math.max(10, commands));
                world.runFor(Steering.HOP_MILLIS);
                cluster.network().options(LinkOptions.LAN);
            }
            case OVERRULED -> {
                proposeInVain(commands);
                int[] supporters = Arrays.copyOfRange(followers, 1, followers.length);
                steering.campaign(followers[0], supporters).reachOnly(supporters);
                cluster.partition(leader);
                steering.propose().propose();
            }
        }
        cluster.loseMessages();
        cluster.network().heal();
        releaseTimers(cluster.everybody());
    }

    private void decide(int commands) {
        for (int left = commands; left > 0; left -= Workloads.BURST) {
            cluster.offer(cluster.newCommands(Math.min(left, Workloads.BURST)), PaxosCluster.TIME_LIMIT_MILLIS);
        }
    }

    private void decideWithout(int[] minority, int commands) {
        cluster.partition(minority);
        releaseTimers(Arrays.copyOf(followers, followers.length - minority.length));
        decide(commands);
        world.runFor(Steering.HOP_MILLIS);
    }

    private void leaveGaps(int commands) {
        for (int follower : followers) {
            cluster.partition(follower);
            String command = submit(1).getFirst();
            runUntil(() -> cluster.activity().isApplied(command));
            cluster.loseMessages();
        }
        cluster.network().heal();
        String last = submit(commands).getLast();
        runUntil(() -> cluster.activity().isApplied(last));
        loseAnswers(); // so that no follower can ask for its missing slot
        world.releaseTimers(leader);
        world.runFor(Steering.HEARTBEAT_MILLIS);
    }

    private void proposeInVain(int commands) {
        cluster.partition(leader);
        propose(commands);
    }

    private void propose(int commands) {
        String first = submit(commands).getFirst();
        runUntil(() -> cluster.activity().votes(first) > 0);
        world.runFor(Steering.HOP_MILLIS);
    }

    private List<String> submit(int count) {
        List<String> commands = cluster.newCommands(count);
        commands.forEach(command -> cluster.submit(leader, command));
        return commands;
    }

    /** The leader's timers would resend what was lost, so they run only for a design that needs them to get this far. */
    private void runUntil(BooleanSupplier condition) {
        world.holdTimers(leader);
        if (!world.runUntil(condition, ROUND_TRIP_MILLIS)) {
            world.releaseTimers(leader);
            world.runUntil(condition, Steering.HEARTBEAT_MILLIS);
            world.holdTimers(leader);
        }
    }

    private void loseAnswers() {
        IntStream.of(followers).forEach(id -> cluster.network().cut(id, leader));
    }

    private void releaseTimers(int[] group) {
        IntStream.of(group).forEach(world::releaseTimers);
    }
}
