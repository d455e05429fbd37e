package dev.assay.labs.paxos.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.function.LongSupplier;

/** Checks the limits that {@link PaxosNode} sets for a cluster without faults, on links that always take 10 ms. */
public final class SteadyState {
    private static final long MAX_LATENCY_MILLIS = 500;
    private static final int MAX_BURST = 50;
    private static final long MESSAGES_PER_COMMAND_AND_SERVER = 15;
    private static final long MESSAGES_PER_SECOND_AND_LINK = 100;
    private static final long TOLERATED_MESSAGES_PER_SECOND_AND_LINK = 200;
    private static final long TOLERATED_DELAY_MILLIS = 500;

    private final PaxosCluster cluster;
    private final Ballot ballot;
    private boolean gradesLatency;

    /** Brings a new cluster into the steady state. */
    public SteadyState(PaxosCluster cluster) {
        this(cluster, "the servers booted");
    }

    /** The same for any connected cluster; {@code after} is a string literal that says what happened last. */
    public SteadyState(PaxosCluster cluster, String after) {
        this.cluster = cluster;
        cluster.network().options(LinkOptions.delay(10_000, 10_000));
        cluster.awaitAgreement(after);
        cluster.world().runFor(PaxosCluster.TIME_LIMIT_MILLIS);
        ballot = cluster.highestPromise(cluster.everybody());
    }

    /** Enforces the exact limit on latency even in a graded test. Public and stress tests always enforce it. */
    public SteadyState withGradedLatency() {
        gradesLatency = true;
        return this;
    }

    /** Submits 1 to 50 commands at once, and requires that they are applied quickly and under the same leader. */
    public void requireQuickDecisions(int count) {
        List<String> commands = cluster.newCommands(count);
        boolean isInTime = cluster.offer(commands, MAX_LATENCY_MILLIS);
        if (!isInTime && !gradesLatency && !Conventions.areEnforced()) {
            isInTime = cluster.offer(commands, TOLERATED_DELAY_MILLIS);
        }
        requireSameBallot();
        if (!isInTime) {
            throw Violation.of(
                    "latency",
                    "In the steady state, a command was not applied by any server within 500 ms.",
                    "Each of %d commands passed to submit at once must be applied within %d ms, but some were not."
                            .formatted(count, MAX_LATENCY_MILLIS));
        }
    }

    /** Submits commands one after the other, then stays idle for a second, and limits the messages of that period. */
    public void requireFewMessages(int commands) {
        limitMessages(() -> {
            for (int i = 0; i < commands; i++) {
                requireQuickDecisions(1);
            }
            return commands;
        });
    }

    /** Checks single commands and bursts, the last of them on links whose messages overtake each other. */
    public void requireAllLimits() {
        requireFewMessages(2);
        limitMessages(() -> {
            long beginMillis = cluster.world().nowMillis();
            requireQuickDecisions(MAX_BURST);
            // A server need not detect duplicates, so each retry of a client counts as a command.
            return MAX_BURST * (1 + (cluster.world().nowMillis() - beginMillis) / PaxosCluster.CLIENT_RETRY_MILLIS);
        });
        cluster.network().options(LinkOptions.LAN);
        requireQuickDecisions(MAX_BURST);
    }

    /** Requires that the leader stays during two idle minutes, and is as quick afterwards. */
    public void requireLongRest() {
        cluster.world()
                .runUntil(() -> !cluster.highestPromise(cluster.everybody()).equals(ballot), 125_000);
        requireSameBallot();
        requireQuickDecisions(1);
    }

    /** Runs a workload, which returns its number of commands, and then an idle second. */
    private void limitMessages(LongSupplier workload) {
        long startMillis = cluster.world().nowMillis();
        long before = cluster.activity().messages();
        long commands = workload.getAsLong();
        cluster.world().runFor(1_000);
        requireSameBallot();
        long millis = cluster.world().nowMillis() - startMillis;
        long size = cluster.size();
        long forCommands = MESSAGES_PER_COMMAND_AND_SERVER * size * commands;
        long linkMillis = size * (size - 1) * millis;
        long allowed = forCommands + MESSAGES_PER_SECOND_AND_LINK * linkMillis / 1_000;
        long tolerated = forCommands + TOLERATED_MESSAGES_PER_SECOND_AND_LINK * linkMillis / 1_000;
        long sent = cluster.activity().messages() - before;
        if (Conventions.exceeds(sent, allowed, tolerated)) {
            throw Violation.of(
                    "messages",
                    "In the steady state, the servers sent more messages than the contract allows.",
                    "%d servers sent %,d messages for %d commands in %,d ms. The limit is %,d."
                            .formatted(size, sent, commands, millis, allowed));
        }
    }

    private void requireSameBallot() {
        requireBallot(cluster, ballot);
    }

    static void requireBallot(PaxosCluster cluster, Ballot ballot) {
        Ballot highest = cluster.highestPromise(cluster.everybody());
        if (!highest.equals(ballot)) {
            throw Violation.of(
                            "leader",
                            "In the steady state, a server promised a higher ballot although there was no fault.",
                            "Without a fault, the leader must stay, but Stable.promise raised the highest ballot from %s to %s."
                                    .formatted(ballot, highest))
                    .about(PaxosCluster.names(ballot.server(), highest.server()));
        }
    }
}
