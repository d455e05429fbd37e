package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.Work;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scenarios with many clients or keys, which find tables that forget and batches that are cut short. */
public final class LargeWorkloads {
    private static final int CROWD_BATCH = 50;
    private static final long CROWD_NUMBER = 10_000;
    /** The contract does not limit the work for each client, so a solution that does much gets a smaller crowd. */
    private static final long MAX_CROWD_STEPS = 40_000_000;

    private LargeWorkloads() {}

    /** Coordinators crash at different calls. Their clients retry after many others have used the same shards. */
    public static void manyClients(Schedule schedule, TransactionsSolution solution) {
        int shard = schedule.stream("shards").nextInt(Shards.COUNT - 1);
        Explorer.everyCase(
                schedule,
                List.of(CROWD_BATCH, schedule.size("clients", 1_100)),
                size -> TransactionSystem.run(
                        schedule, Deployment.of(solution), system -> retryLate(system, shard, size)));
    }

    private static void retryLate(TransactionSystem system, int shard, int crowdSize) {
        ShardedGroups groups = system.groups();
        int calls = system.client("teller")
                .begin(update("red", keys(shard, "key", 1)))
                .await()
                .calls();
        List<String> victims = new ArrayList<>();
        // Their names and numbers lie on both sides of the crowd's, because a table may forget from either end.
        for (int call = Math.max(0, calls - 6); call <= calls; call++) {
            victims.add(crash(system, shard, "absent" + call, 0, call));
            victims.add(crash(system, shard, "victim" + call, 2 * CROWD_NUMBER, call));
        }
        int requests = groups.requestCount();
        system.world().runFor(LastingFaults.DAYS_MILLIS);
        system.history().checkSeparately(() -> {
            TransactionClient wide = system.client("wide");
            wide.begin(update("red", keys(shard, "wide", 35)))
                    .failAt(2, new Fault.CrashAfter())
                    .await();
            runCrowd(system, keys(shard, "busy", 1), crowdSize);
            wide.retry().awaitDespiteStalls();
        });
        moveAndRestore(system);
        for (String name : victims) {
            system.client("rival").run(update("blue", keys(shard, name + ".", 1)));
            system.client(name).retryIfWaiting();
        }
        groups.repeat(0, requests);
    }

    private static String crash(TransactionSystem system, int shard, String name, long gap, int call) {
        system.client(name).skipNumbers(gap);
        system.client(name)
                .begin(update("red", keys(shard, name + ".", 1)))
                .failAt(call, new Fault.CrashAfter())
                .await();
        return name;
    }

    /** A rival meets many abandoned transactions: in a chain through all shards, side by side, or reading one key. */
    public static void manyCrashes(Schedule schedule, TransactionsSolution solution) {
        Stream<Program> chain =
                IntStream.range(1, Shards.COUNT).mapToObj(i -> update("red", keyIn(i - 1, 0), keyIn(i, 0)));
        Stream<Program> row = Programs.keysIn(0, "key").limit(10).map(key -> update("red", key));
        for (List<Program> programs : List.of(chain.toList(), row.toList(), Collections.nCopies(6, get("a", "b")))) {
            String[] keys = programs.stream()
                    .flatMap(one -> one.reads().stream())
                    .distinct()
                    .toArray(String[]::new);
            Explorer.everyCase(
                    schedule,
                    List.of(1, 2, 3),
                    call -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
                        for (int i = 0; i < programs.size(); i++) {
                            system.client("victim" + i)
                                    .begin(programs.get(i))
                                    .failAt(call, new Fault.CrashAfter())
                                    .await();
                        }
                        system.client("rival").begin(update("blue", keys)).awaitDespiteStalls();
                    }));
        }
    }

    private static void runCrowd(TransactionSystem system, String[] keys, int size) {
        CoordinatorProcess coordinator = new CoordinatorProcess(system, "shared-1");
        int served = 0;
        for (long steps = 0; served < size && steps < MAX_CROWD_STEPS; served += CROWD_BATCH) {
            Stream<String> names = IntStream.range(served, served + CROWD_BATCH).mapToObj(i -> "client" + i);
            steps += Work.of(() -> names.forEach(name -> {
                        system.client(name).skipNumbers(CROWD_NUMBER);
                        system.client(name)
                                .continueAt(coordinator, update(name, keys))
                                .await();
                    }))
                    .steps();
        }
        Situation.RETRY_AFTER_CROWD.reachedIf(served >= 1_000);
    }

    /** Transactions on many keys, with long and empty values, are followed by moves or interrupted by a crash. */
    public static void manyKeys(Schedule schedule, TransactionsSolution solution) {
        int shard = schedule.stream("shards").nextInt(Shards.COUNT - 1);
        String[] some = keys(shard, "key", schedule.size("keys in a crash", 12));
        Map<String, String> values = new TreeMap<>();
        Stream.of(some).forEach(key -> values.put(key, values.size() % 2 == 0 ? "" : key + ",=:;| "));
        Sweeps sweeps = new Sweeps(schedule, Trouble.CRASHES, Trouble.MOVES);
        List<String> ends = List.of(some[0], some[some.length - 1]);
        for (Program program : List.of(new Program.MultiPut(values), update("red", some))) {
            sweeps.run(new CallSweep(schedule, Deployment.of(solution), 0, 4), "teller", ends, (system, call) -> {
                system.client("teller").run(put("first", some));
                Execution crashed = system.client("teller")
                        .begin(program)
                        .failAt(call, new Fault.CrashAfter())
                        .await();
                moveAndRestore(system);
                system.client("rival").begin(update("blue", some)).awaitDespiteStalls();
                system.client("teller").retryIfWaiting();
                return crashed;
            });
        }
        // At 200 ms for each key, these transactions still end within 60 s.
        String[] many =
                Programs.keysIn(shard, "key").limit(schedule.size("keys", 130)).toArray(String[]::new);
        TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            system.client("teller").run(update("red", many));
            system.client("teller").run(put("x".repeat(schedule.size("characters", 5_000)), many[0]));
            moveAndRestore(system);
        });
    }

    private static void moveAndRestore(TransactionSystem system) {
        system.groups().moveTo(Collections.nCopies(Shards.COUNT, 4));
        system.groups().restoreLeaders();
        system.groups().moveTo(system.deployment().owners());
    }

    /** This many keys in a shard, and as many in the next one. */
    private static String[] keys(int shard, String stem, int count) {
        return Stream.of(shard, shard + 1)
                .flatMap(one -> Programs.keysIn(one, stem).limit(count))
                .toArray(String[]::new);
    }
}
