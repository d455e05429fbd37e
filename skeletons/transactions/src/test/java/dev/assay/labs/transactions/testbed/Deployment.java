package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Latency;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a {@link TransactionSystem} is set up.
 *
 * @param owners the first owner of each shard
 * @param snapshotInterval the number of a group's operations between two snapshots; with 0 a group has one replica
 * @param latency of one way of a call
 */
public record Deployment(TransactionsSolution solution, List<Integer> owners, int snapshotInterval, Latency latency) {
    /**
     * Three groups without snapshots, and calls that take 10 ms. The keys a, b and c belong to the groups 1, 2 and 3,
     * and so do d, e and f.
     */
    public static Deployment of(TransactionsSolution solution) {
        return new Deployment(solution, List.of(3, 1, 2, 3, 1, 2), 0, Latency.millis(5, 5));
    }

    /** The same with other first owners. */
    public Deployment withOwners(List<Integer> others) {
        return new Deployment(solution, others, snapshotInterval, latency);
    }

    /** The same with random first owners: one to six groups, with ids of any size. */
    public Deployment withRandomOwners(RandomStream random) {
        List<Integer> ids = Stream.generate(() -> Draw.scaled(random, 1, Integer.MAX_VALUE))
                .limit(1 + random.nextInt(Shards.COUNT))
                .toList();
        return withOwners(Stream.generate(() -> Draw.from(random, ids))
                .limit(Shards.COUNT)
                .toList());
    }

    /** The same with three replicas in each group, which take a snapshot after every {@code interval} operations. */
    public Deployment withSnapshots(int interval) {
        return new Deployment(solution, owners, interval, latency);
    }

    /** The same with another latency. The time limits of {@link Execution} assume the default. */
    public Deployment withLatency(Latency other) {
        return new Deployment(solution, owners, snapshotInterval, other);
    }

    String studentPackage() {
        return solution.getClass().getPackageName();
    }
}
