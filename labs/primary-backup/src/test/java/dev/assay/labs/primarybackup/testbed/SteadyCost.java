package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.stream.IntStream;

/** Checks the contract's limits on time, messages and snapshots while the view stays the same. */
public final class SteadyCost {
    private static final long REPLY_WITHIN_MILLIS = 100;
    private static final int MAX_MESSAGES_PER_OPERATION = 8;
    private static final int MAX_BACKGROUND_MESSAGES_PER_SECOND = 700;
    private static final int MIN_OPERATIONS_PER_SNAPSHOT = 50;
    private static final long TOLERATED_DELAY_MILLIS = 300;
    private static final int TOLERATED_MESSAGE_FACTOR = 2;
    private static final int TOLERATED_SNAPSHOT_FACTOR = 5;

    private final ServerBench bench;
    private final Deployment nodes;
    private int messages;

    private SteadyCost(ServerBench bench) {
        this.bench = bench;
        this.nodes = bench.nodes();
        nodes.cluster().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, Record message) {
                if (nodes.isServer(from) && !nodes.isClient(to)) {
                    messages++;
                }
            }
        });
    }

    /** Measures so many operations, and then one second without any. The current view must be acknowledged. */
    public static void require(ServerBench bench, int operations) {
        bench.network().options(Deployment.FAST_LINKS);
        bench.appendTimes(1).runFor(500); // What the last view change set off is not counted.
        SteadyCost cost = new SteadyCost(bench);
        cost.measure(operations, () -> IntStream.range(0, operations).forEach(cost::operate));
        cost.measure(0, () -> bench.runFor(1_000));
    }

    /** Measures again after a promotion and an outage. The current view must be acknowledged, and have a backup. */
    public static void requireAfterFaults(ServerBench bench) {
        int primary = bench.view().backup();
        int backup = bench.idleServers().getFirst();
        bench.establishView(primary, backup).network().cut(backup, primary);
        bench.tryAt(primary, bench.client(0).append(ServerBench.KEY)).runFor(2_000);
        require(bench.heal().complete(bench.client(0)).runFor(2_000), 50);
    }

    private void operate(int index) {
        ScriptedClient client = bench.client(index % 3);
        (index % 2 == 0 ? client.append(ServerBench.KEY) : client.get(ServerBench.KEY))
                .sendTo(bench.view().primary());
        if (!bench.runUntil(() -> !client.isWaiting(), REPLY_WITHIN_MILLIS) && !Conventions.areEnforced()) {
            bench.runUntil(() -> !client.isWaiting(), TOLERATED_DELAY_MILLIS);
        }
        if (client.isWaiting()) {
            throw Violation.of(
                            "cost",
                            "A request that was sent once got no reply within 100 ms, although nothing had failed.",
                            client.describe() + " was sent once to S"
                                    + bench.view().primary()
                                    + " and got no reply within 100 ms, although nothing had failed.")
                    .withHint("Pass a request on to the backup promptly, and reply as soon as it is confirmed.");
        }
    }

    private void measure(int operations, Runnable work) {
        long startMillis = nodes.cluster().nowMillis();
        int snapshotsBefore = nodes.snapshots();
        messages = 0;
        work.run();
        long millis = nodes.cluster().nowMillis() - startMillis;
        String period = " during " + operations + " operations and " + millis + " ms";
        requireAtMost(
                Math.ceilDiv(operations, MIN_OPERATIONS_PER_SNAPSHOT) + 1,
                TOLERATED_SNAPSHOT_FACTOR,
                nodes.snapshots() - snapshotsBefore,
                "The servers took more than one snapshot per 50 operations while the view stayed the same.",
                "snapshots" + period,
                "Send the backup single operations. Only a new backup needs the whole state.");
        requireAtMost(
                (long) MAX_MESSAGES_PER_OPERATION * operations
                        + MAX_BACKGROUND_MESSAGES_PER_SECOND * millis / 1_000
                        + 8,
                TOLERATED_MESSAGE_FACTOR,
                messages,
                "The servers sent more than 8 messages per operation plus 700 per second, not counting those to clients.",
                "messages" + period,
                "Send each operation once, and resend only what the backup has not confirmed. Ping from a timer, every"
                        + " PING_MILLIS.");
    }

    /** The limits above include a small allowance, because a period may begin or end in the middle of a cycle. */
    private static void requireAtMost(
            long limit, int toleratedFactor, long actual, String statement, String what, String hint) {
        if (Conventions.exceeds(actual, limit, toleratedFactor * limit)) {
            throw Violation.of("cost", statement, statement + " There were " + actual + " " + what + ".")
                    .withHint(hint);
        }
    }
}
