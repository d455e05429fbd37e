package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SentMessages.Sent;
import java.util.List;

/** One bare majority follows another. No server restarts, so each keeps what it remembers of its earlier roles. */
final class Majorities {
    private static final int ROUNDS = 6;

    private final Schedule schedule;
    private final RandomStream random;
    private final RaftCluster cluster;
    private final Operator operator;
    private final boolean hasSnapshots;

    /** Boots a new cluster. With a {@code stateLength} of 0, no log is compacted. */
    Majorities(RaftCluster fresh, Schedule schedule, int stateLength) {
        this.schedule = schedule;
        random = schedule.stream("majorities");
        hasSnapshots = stateLength > 0;
        cluster = fresh.stateLength(stateLength);
        operator = new Operator(cluster, random);
    }

    /** The first of five leaders falls behind, catches up, and is then the only one that can pass on what it received. */
    void relay() {
        int first = operator.awaitLeader();
        int[] others = cluster.allBut(first);
        serve(true, first, others[0], others[1]);
        serve(true, first, others[1], others[2]);
        serve(true, others[0], others[1], others[2]);
        int second = operator.awaitLeader();
        int[] followers = cluster.allBut(first, second, others[3]);
        operator.connect(first, second, followers[0]).commit(1); // Late entries would spare it the snapshot.
        serve(false, first, followers[1], others[3]);
    }

    /** Random majorities. Some leaders are replaced before they have committed anything. */
    void rotate() {
        for (int round = 0; round < ROUNDS; round++) {
            int[] members = BareMajority.draw(schedule.stream("members", round), cluster.size()).members().stream()
                    .mapToInt(Integer::intValue)
                    .toArray();
            int choice = schedule.choose(8, "round", round);
            if (choice > 2 || round == ROUNDS - 1) {
                serve(random.chance(600), members);
            } else if (choice > 0) {
                operator.submit(handOver(members), random.nextInt(3));
                cluster.runFor(random.nextInt(30));
            }
        }
    }

    private void serve(boolean compacts, int... members) {
        handOver(members);
        operator.commit(2 + random.nextInt(2));
        if (compacts && hasSnapshots) {
            cluster.compactApplied(members);
        }
    }

    private int handOver(int... members) {
        List<Sent<RaftMessage>> old = operator.oldMessages();
        operator.connect(members);
        for (int outsider : cluster.allBut(members)) {
            operator.submit(outsider, random.nextInt(4));
        }
        int leader = operator.awaitLeader();
        if (random.chance(600)) {
            operator.deliverLate(old, leader);
        }
        return leader;
    }
}
