package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.Arrays;

/**
 * A random series of leaders, each of which reaches only a few servers before the next takes over. This leaves
 * competing votes of many ballots in the same slots, which random network faults rarely do.
 */
public final class Takeovers {
    private final PaxosCluster cluster;
    private final Schedule schedule;
    private final Steering steering;
    private int candidate;

    /** Prepares the takeovers in a cluster of at least two servers. */
    public Takeovers(PaxosCluster cluster, Schedule schedule) {
        this.cluster = cluster;
        this.schedule = schedule;
        steering = new Steering(cluster);
    }

    /** Runs up to this many takeovers. The faults stay in place afterwards. */
    public void run(int count) {
        for (int round = 0; round < count; round++) {
            // Shrinking turns a choice into 0, which here and below means that a fault is left out.
            if (schedule.choose(8, "takeover", round) > 0) {
                takeOver(round, schedule.stream("takeover details", round));
            }
        }
    }

    private void takeOver(int round, RandomStream random) {
        int size = cluster.size();
        cluster.world().bootAll();
        if (schedule.choose(4, "same candidate", round) == 1) {
            cluster.restart(candidate);
        } else {
            candidate = (candidate + 1 + random.nextInt(size - 1)) % size;
        }
        if (schedule.choose(4, "restart", round) == 1) {
            cluster.restart(random.nextInt(size));
        }
        boolean lacksMajority = random.chance(200);
        steering.campaign(candidate, pick(cluster.allBut(candidate), size / 2 - (lacksMajority ? 1 : 0), random));
        if (schedule.choose(3, "repeats in phase one", round) == 1 || lacksMajority) {
            steering.repeatSome(candidate, () -> random.chance(600));
        }
        reachFew(random);
        if (schedule.choose(2, "lost answers", round) == 1) {
            steering.loseAnswers();
        }
        if (schedule.choose(5, "crash", round) == 1) {
            cluster.world().crashInNextHandler(candidate, random.nextInt(size + 1));
        }
        for (int commands = random.nextInt(4); commands > 0; commands--) {
            steering.propose();
            if (commands > 1 && random.chance(600)) {
                reachFew(random); // other voters for the next slot leave holes
            }
        }
        if (schedule.choose(6, "earlier ballots", round) == 1) {
            steering.repeatEarlierBallots();
        }
        if (schedule.choose(2, "repeats in phase two", round) == 1) {
            steering.repeatSome(random.chance(600) ? candidate : random.nextInt(size), () -> random.chance(600));
        }
    }

    private void reachFew(RandomStream random) {
        steering.reachOnly(pick(cluster.allBut(candidate), random.nextInt(cluster.size() / 2 + 1), random));
    }

    /** A random selection of this many of the ids, in ascending order. Reorders the given array. */
    static int[] pick(int[] ids, int count, RandomStream random) {
        for (int i = 0; i < count; i++) {
            int other = i + random.nextInt(ids.length - i);
            int id = ids[other];
            ids[other] = ids[i];
            ids[i] = id;
        }
        return Arrays.stream(ids, 0, count).sorted().toArray();
    }
}
