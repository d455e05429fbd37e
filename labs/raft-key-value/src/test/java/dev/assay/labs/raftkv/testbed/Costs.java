package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.Footprint;
import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Violation;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The limits on time and memory of replicas and of the key/value machine. */
public final class Costs {
    private static final int REQUESTS = 600;

    /** From here the terms soon pass 127, above which equal boxed numbers are different objects. */
    private static final int FIRST_MEASURED_TERM = 75;

    private Costs() {}

    /**
     * Boots a group, and requires that an idle leader replies after one round trip and that an idle log does not grow.
     *
     * @param oneWayMillis how long a message takes, 1 to 20
     * @param commands makes a new command from a number
     */
    public static <C, A> void requireSpeed(ReplicaGroup<C, A> group, int oneWayMillis, IntFunction<C> commands) {
        group.network().options(LinkOptions.delay(oneWayMillis * 1_000L, oneWayMillis * 1_000L));
        int leader = group.boot();
        for (int number = 1; number <= 40; number++) {
            ClientRequest<C, A> request = group.ask(leader, 1, commands.apply(number));
            group.world().runFor(3L * oneWayMillis);
            if (!request.is(ReplyStatus.DONE)) {
                throw Violation.of("speed", "An idle leader took more than one round trip to reply DONE.")
                        .about("S" + leader);
            }
            group.world().runFor(10L * oneWayMillis);
            long length = group.lastIndex(leader);
            group.world().runFor(10L * oneWayMillis);
            if (group.lastIndex(leader) > length) {
                throw Violation.of("log", "The log grew although there was neither a request nor an election.")
                        .withHint("Submit entries only for requests, or once after an election. A committed entry"
                                + " must not lead to a chain of further entries.")
                        .about("S" + leader);
            }
        }
    }

    /**
     * Boots a group, and requires that replicas and snapshots keep nothing for each request that has been answered.
     *
     * @param commands makes a new command from a number; the machine's state must not grow with them
     */
    public static <C, A> void requireBoundedMemory(ReplicaGroup<C, A> group, IntFunction<C> commands) {
        int leader = group.boot();
        for (int number = 1; number <= 100; number++) {
            group.execute(leader, commands.apply(number));
        }
        requireNoGrowth(group, () -> {
            for (int number = 1; number <= REQUESTS; number++) {
                group.ask((leader + 1) % group.size(), 0, commands.apply(number));
                group.execute(leader, commands.apply(number));
            }
        });
    }

    /** Like {@link #requireBoundedMemory(ReplicaGroup, IntFunction)}, for requests whose leader S0 is replaced. */
    public static <C, A> void requireBoundedMemoryAcrossTerms(ReplicaGroup<C, A> group, IntFunction<C> commands) {
        group.boot();
        while (group.process(0).status().term() < FIRST_MEASURED_TERM) {
            group.replaceLeader(group.awaitLeader());
            group.network().heal();
        }
        abandonRequests(group, REQUESTS / 2, commands);
        requireNoGrowth(group, () -> abandonRequests(group, REQUESTS, commands));
    }

    /** Like {@link #requireBoundedMemory(ReplicaGroup, IntFunction)}, for bursts, and for requests that a snapshot covers. */
    public static <C, A> void requireBoundedMemoryInBursts(ReplicaGroup<C, A> group, IntFunction<C> commands) {
        group.boot();
        sendBursts(group, 3, commands);
        requireNoGrowth(group, () -> sendBursts(group, 5, commands));
    }

    private static <C, A> void sendBursts(ReplicaGroup<C, A> group, int terms, IntFunction<C> commands) {
        for (int term = 0; term < terms; term++) {
            int old = group.elect(0);
            for (int burst = 0; burst < 20; burst++) {
                IntStream.range(0, 4).forEach(number -> group.ask(old, number % 2, commands.apply(number)));
                group.awaitReplies();
            }
            int next = group.replaceLeader(old);
            IntStream.range(0, 32).forEach(number -> group.execute(next, commands.apply(number)));
            IntStream.range(0, 40).forEach(number -> group.ask(old, 0, commands.apply(number)));
            group.depose(old, next);
        }
        passSnapshots(group, commands);
    }

    private static <C, A> void abandonRequests(ReplicaGroup<C, A> group, int count, IntFunction<C> commands) {
        int perTerm = 30;
        for (int term = 0; term < count / perTerm; term++) {
            int old = group.elect(0);
            int next = group.replaceLeader(old);
            IntStream.range(0, perTerm).forEach(number -> group.ask(old, 0, commands.apply(number)));
            group.execute(next, commands.apply(term));
            group.depose(old, next);
        }
        passSnapshots(group, commands);
    }

    /** A replica may forget a request only when a snapshot covers its index. */
    private static <C, A> void passSnapshots(ReplicaGroup<C, A> group, IntFunction<C> commands) {
        int leader = group.awaitLeader();
        IntStream.range(0, 100).forEach(number -> group.execute(leader, commands.apply(number)));
    }

    private static void requireNoGrowth(ReplicaGroup<?, ?> group, Runnable requests) {
        long[] before = IntStream.range(0, group.size())
                .mapToLong(id -> slots(group, id))
                .toArray();
        requests.run();
        for (int id = 0; id < group.size(); id++) {
            long growth = slots(group, id) - before[id];
            if (growth >= REQUESTS) {
                throw Violation.of(
                                "size",
                                "A replica or its snapshot grew with the number of requests, although all were answered.",
                                "All requests have their replies, but the replica of S" + id
                                        + " and its snapshot have grown by " + growth + " fields and elements.")
                        .about("S" + id);
            }
        }
    }

    /** Requires that a new machine keeps nothing for reads, refused writes, or earlier values of a key. */
    public static void requireBoundedMemory(StateMachine<KeyCommand, KeyAnswer> machine) {
        long before = slots(machine);
        int rounds = 1_000;
        for (int version = 0; version < rounds; version++) {
            KeyAnswer written = new KeyAnswer(new Versioned<>(version + 1, "v" + version), true);
            KeyAnswer answer = machine.apply(new Put("k", "v" + version, version));
            Require.matches(
                    "store",
                    "For a write over the key's current version, the state machine's apply() did not report a write"
                            + " with the new value and the next version.",
                    "The machine's answer to a write over the key's version",
                    written,
                    answer);
            machine.apply(new Get("r" + version));
            machine.apply(new Put("w" + version, "refused", 7));
        }
        long growth = slots(machine) - before;
        if (growth >= rounds) {
            throw Violation.of(
                    "size",
                    "The machine or its snapshot grew with the number of commands, although only one key was written.",
                    "With one key written, the machine and its snapshot have grown by " + growth
                            + " fields and elements.");
        }
    }

    private static long slots(ReplicaGroup<?, ?> group, int id) {
        return Footprint.slots(group.replica(id)).orElse(0)
                + group.snapshot(id)
                        .map(snapshot -> Footprint.slots(snapshot).orElse(0))
                        .orElse(0L);
    }

    private static long slots(StateMachine<KeyCommand, KeyAnswer> machine) {
        return Footprint.slots(machine).orElse(0)
                + Footprint.slots(Snapshots.of(machine)).orElse(0);
    }
}
