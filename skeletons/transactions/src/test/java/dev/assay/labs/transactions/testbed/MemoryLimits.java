package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Group;
import dev.assay.labs.transactions.Program.Copy;
import dev.assay.labs.transactions.Program.Update;
import dev.assay.labs.transactions.Shards;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Scenarios for the memory limits in the Javadoc of {@link Group}. */
public final class MemoryLimits {
    private static final int FEW_TRANSACTIONS = 30;
    private static final int MANY_TRANSACTIONS = 300;
    /** The keys of the large shard take 4,000 slots, and so do its values. */
    private static final long MAX_SLOTS_LEFT = 2_000;

    private MemoryLimits() {}

    /** Two clients take turns on the same keys, and nothing goes wrong. */
    public static void requireBoundedWithoutFaults(TransactionSystem system) {
        requireBounded(system, round -> {
            system.client("teller").run(update("red", "a", "b"));
            system.client("rival").run(new Copy("c", "a"));
        });
    }

    /** In every round, a coordinator crashes, another client needs some of its keys, and the first client retries. */
    public static void requireBoundedWithCrashes(TransactionSystem system) {
        TransactionClient teller = system.client("teller");
        requireBounded(system, round -> {
            teller.begin(new Update("red", Set.of("a", "b", "c"), Set.of("b")))
                    .failAt(1 + round % 5, new Fault.CrashAfter())
                    .await();
            system.client("rival").run(update("blue", "b"));
            teller.retryIfWaiting();
        });
    }

    /** Repeats the kinds of transaction for which a solution may have a shorter protocol. Nothing goes wrong. */
    public static void requireBoundedOnShortcuts(Schedule schedule, Deployment deployment) {
        if (schedule.isRevised("more leaks")) {
            Explorer.everyCase(
                    schedule,
                    List.of(List.of(get("a", "b"), get("a")), List.of(update("red", "a"), put("blue", "a"))),
                    programs -> TransactionSystem.run(
                            schedule,
                            deployment,
                            system -> requireBounded(system, _ -> programs.forEach(system.client("teller")::run))));
        }
    }

    /** In every round, a rival overtakes a paused coordinator, a shard moves away and back, and requests arrive again. */
    public static void requireBoundedWithMoves(TransactionSystem system) {
        ShardedGroups groups = system.groups();
        requireBounded(system, round -> {
            int requests = groups.requestCount();
            // Both clients write the same value, so that mistakes in isolation do not show here.
            system.client("teller")
                    .begin(put("red", "a", "b"))
                    .failAt(1 + round % 5, TransactionSystem.LONG_PAUSE)
                    .awaitFault();
            groups.move(Shards.of("a"), 2);
            system.client("rival").run(put("red", "a"));
            groups.moveTo(system.deployment().owners());
            system.awaitAll();
            groups.repeat(requests, Math.min(requests + 6, groups.requestCount()));
        });
    }

    private static void requireBounded(TransactionSystem system, IntConsumer twoTransactions) {
        IntStream.range(0, FEW_TRANSACTIONS / 2).forEach(twoTransactions);
        long few = system.groups().totalMemory();
        IntStream.range(FEW_TRANSACTIONS / 2, MANY_TRANSACTIONS / 2).forEach(twoTransactions);
        long many = system.groups().totalMemory();
        if (many > 2 * few) {
            throw Violation.of(
                            "memory",
                            "The groups' memory more than doubled from 30 to 300 transactions of the same clients on"
                                    + " the same keys.",
                            "The groups keep " + few + " words of memory after 30 transactions, and " + many
                                    + " after 300. At most twice as much is allowed.")
                    .withHint("Find the collection that grows. One entry for each client can stand for all its earlier"
                            + " transactions and attempts. Their locks must go too, including read locks.");
        }
    }

    /** Fills a shard and moves it away, and requires that its old owner frees the memory. */
    public static void requireFreedByRelease(TransactionSystem system, int shard) {
        int owner = system.groups().owners().get(shard);
        long empty = system.groups().memory(owner);
        String padding = "-".repeat(400);
        TransactionClient teller = system.client("teller");
        Programs.keysIn(shard, padding).limit(40).forEach(key -> teller.run(put("red", key)));
        requireFreed(system, shard, owner, empty);
        if (system.schedule().isRevised("more leaks")) {
            // A group may also hold on to what it has adopted, or to what was read.
            system.groups().move(shard, owner);
            Programs.keysIn(shard, padding).limit(40).forEach(key -> teller.run(get(key)));
            requireFreed(system, shard, owner, empty);
        }
    }

    private static void requireFreed(TransactionSystem system, int shard, int owner, long empty) {
        system.groups().move(shard, owner == 1 ? 2 : 1);
        long left = system.groups().memory(owner) - empty;
        if (left > MAX_SLOTS_LEFT) {
            throw Violation.of(
                            "memory",
                            "A group still kept the keys or values of a shard after it had released the shard.",
                            "release must free the shard's memory, but the group keeps " + left
                                    + " words more than when the shard was empty.")
                    .withHint("After release, no field of the group may refer to the shard's keys or values.")
                    .about(ShardedGroups.name(owner));
        }
    }
}
