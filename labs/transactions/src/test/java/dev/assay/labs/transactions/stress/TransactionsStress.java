package dev.assay.labs.transactions.stress;

import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.ConcurrentWorkload;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.LargeWorkloads;
import dev.assay.labs.transactions.testbed.LastingFaults;
import dev.assay.labs.transactions.testbed.LaterAttempts;
import dev.assay.labs.transactions.testbed.MemoryLimits;
import dev.assay.labs.transactions.testbed.OverlapWorkload;
import dev.assay.labs.transactions.testbed.PartialMoves;
import dev.assay.labs.transactions.testbed.PooledWorkload;
import dev.assay.labs.transactions.testbed.Programs;
import dev.assay.labs.transactions.testbed.ProgressLimits;
import dev.assay.labs.transactions.testbed.SerialWorkload;
import dev.assay.labs.transactions.testbed.StartingState;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.labs.transactions.testbed.StateSweeps;
import dev.assay.labs.transactions.testbed.TransactionClient;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A randomized search for mistakes in groups and coordinators. */
@Part(id = Part.STRESS, title = "Stress")
final class TransactionsStress {
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "g");

    @Test
    @Check(
            id = "X1",
            title = "Random transactions run one at a time",
            schedules = 4,
            hint = "A coordinator serves several clients, and two of them can send the same number and program."
                    + " Identify a transaction by client and number. Numbers are longs with gaps, and the empty"
                    + " string is an ordinary value.",
            hintFor = "serializable")
    void serial(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("workload");
            Deployment deployment = Deployment.of(solution).withRandomOwners(random);
            TransactionSystem.run(
                    schedule, deployment, system -> SerialWorkload.run(system, random, Execution::awaitUncontended));
        });
    }

    @Test
    @Check(id = "X2", title = "Coordinators pause or crash at random calls, and others continue", schedules = 80)
    void stalls(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            RandomStream random = schedule.stream("steps");
            List<String> keys = Draw.shuffled(random, KEYS).subList(0, 2 + random.nextInt(2));
            StartingState.reachRandom(system, "client1", keys, Trouble.CRASHES, Trouble.PAUSES);
            for (int step = 0; step < 6; step++) {
                TransactionClient client = system.client("client" + (1 + random.nextInt(3)));
                Program program = Programs.random(random, keys, "v" + step);
                Execution execution = client.isWaiting() ? client.retry() : client.begin(program);
                int call = Draw.scaled(random, 0, 5) + random.nextInt(8);
                Fault fault =
                        Draw.oneOf(random, new Fault.CrashAfter(), new Fault.Pause(1_000L * (1 + random.nextInt(20))));
                if (schedule.choose(3, "stall", step) > 0) {
                    execution.failAt(call, fault).awaitFault();
                } else {
                    execution.await();
                }
            }
        }));
    }

    @Test
    @Check(id = "X3", title = "Clients run at the same time under random faults, moves and duplicates", schedules = 15)
    void concurrent(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ConcurrentWorkload.run(schedule, solution, 4));
    }

    @Test
    @Check(id = "X4", title = "Transactions are independent of other keys, and survive outages")
    void progress(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outage");
            Deployment deployment = Deployment.of(solution);
            List<Integer> shards = Draw.shuffled(
                    random, IntStream.range(0, Shards.COUNT).boxed().toList());
            ProgressLimits.requireIndependence(schedule, deployment, shards.subList(0, 2));
            for (Fault fault : List.of(new Fault.LostRequest(), new Fault.Refused())) {
                TransactionSystem.run(
                        schedule,
                        deployment,
                        system -> ProgressLimits.requireRecoveryFromOutage(
                                system, update("red", "a", "b"), fault, random.nextInt(6)));
            }
            TransactionSystem.run(schedule, deployment, system -> {
                system.client("teller").run(update("red", "a", "b"));
                system.groups().moveTo(Collections.nCopies(Shards.COUNT, 3));
                system.disconnect(List.of(1, 2));
                system.client("teller").run(update("blue", "a", "b"));
            });
            ProgressLimits.requireIndependenceWhenBusy(schedule, solution);
        });
    }

    @Test
    @Check(id = "X5", title = "The memory of groups is bounded")
    void memory(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Deployment deployment = Deployment.of(solution);
            int shard = schedule.stream("shard").nextInt(Shards.COUNT);
            TransactionSystem.run(schedule, deployment, MemoryLimits::requireBoundedWithCrashes);
            TransactionSystem.run(schedule, deployment, system -> MemoryLimits.requireFreedByRelease(system, shard));
            MemoryLimits.requireBoundedOnShortcuts(schedule, deployment);
            if (schedule.isRevised("more leaks")) {
                TransactionSystem.run(schedule, deployment, MemoryLimits::requireBoundedWithMoves);
            }
        });
    }

    @Test
    @Check(
            id = "X6",
            title = "A shard moves while a rival waits for the locks of a crashed coordinator",
            schedules = 40,
            hint = "A group that has lost a shard knows nothing about its decisions. When you ask about the"
                    + " holder of a lock, follow the shard to its new owner instead of assuming an abort.",
            hintFor = "serializable")
    void moveDuringRecovery(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            RandomStream random = schedule.stream("steps");
            List<String> keys = keysOfTwoShards(random);
            StartingState.reachRandom(system, "victim", keys, Trouble.CRASHES, Trouble.MOVES);
            system.client("victim")
                    .begin(update("red", keys.getFirst(), keys.getLast()))
                    .failAt(2 + random.nextInt(6), new Fault.CrashAfter())
                    .awaitFault();
            // The rival needs only one shard, so it learns of the other's move only when it asks for the decision.
            int wanted = random.nextInt(2);
            Execution rival = system.client("rival").begin(update("blue", keys.get(wanted)));
            system.world().runFor(Draw.oneOf(random, 30, 60, 300));
            int moved = Shards.of(keys.get(1 - wanted));
            system.groups().move(moved, 1 + system.groups().owners().get(moved) % 3);
            rival.await();
        }));
    }

    @Test
    @Check(
            id = "X7",
            title = "A slow coordinator is overtaken twice, and then old requests arrive again",
            schedules = 60,
            hint = "A repeated request of an earlier attempt must not change the decision of a later one, or"
                    + " lower what a shard remembers as finished.",
            hintFor = "serializable")
    void overtakenTwice(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            RandomStream random = schedule.stream("steps");
            String[] keys = keysOfTwoShards(random).toArray(String[]::new);
            StartingState.reachRandom(system, "victim", List.of(keys), Trouble.PAUSES);
            Execution victim = system.client("victim").begin(update("red", keys));
            victim.failAt(2 + random.nextInt(4), TransactionSystem.LONG_PAUSE).awaitFault();
            int before = system.groups().requestCount();
            system.client("rival").run(update("blue", keys));
            int after = system.groups().requestCount();
            victim.failAt(victim.calls() + 2 + random.nextInt(6), TransactionSystem.LONG_PAUSE)
                    .awaitFault();
            system.client("rival").run(update("green", keys));
            system.groups().repeat(random.chance(500) ? 0 : before, after);
            victim.await();
        }));
    }

    @Test
    @Check(
            id = "X8",
            title = "All shards move while a coordinator pauses, and a rival writes its keys",
            schedules = 30,
            hint = "All locks move with their shard, including those of transactions that only read it.",
            hintFor = "serializable")
    void moveDuringPause(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> TransactionSystem.run(schedule, Deployment.of(solution), system -> {
            RandomStream random = schedule.stream("steps");
            String[] keys = keysOfTwoShards(random).toArray(String[]::new);
            StartingState.reachRandom(system, "victim", List.of(keys), Trouble.PAUSES, Trouble.MOVES);
            Program program = random.chance(500) ? Programs.get(keys) : Programs.random(random, List.of(keys), "red");
            Execution victim = system.client("victim").begin(program);
            victim.failAt(2 + random.nextInt(4), TransactionSystem.LONG_PAUSE).awaitFault();
            system.groups()
                    .moveTo(system.groups().owners().stream()
                            .map(owner -> 1 + owner % 3)
                            .toList());
            system.client("rival").run(update("blue", keys));
            victim.await();
        }));
    }

    @Test
    @Check(
            id = "X9",
            title = "An outage begins at each call in turn, and then the client moves on",
            hint = "Retry every request without a limit, including those that write and unlock. Unavailable says"
                    + " nothing about an earlier try that timed out.",
            hintFor = "serializable")
    void outages(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new LastingFaults(schedule, solution, Trouble.FAILED_CALLS).outages());
    }

    @Test
    @Check(
            id = "X10",
            title = "The recovery from a crash meets an outage, or another crash",
            hint = "Release a lock only according to the recorded decision of that very attempt. Neither a"
                    + " silent group nor the abort of an earlier attempt tells you that decision.",
            hintFor = "serializable")
    void troubledRecovery(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LastingFaults faults = new LastingFaults(schedule, solution, Trouble.CRASHES, Trouble.PAUSES);
            faults.apparentCrashes();
            faults.outagesInRecovery();
            faults.repeatedCrashes();
        });
    }

    @Test
    @Check(id = "X11", title = "A slow coordinator is overtaken again and again")
    void repeatedAborts(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new LastingFaults(schedule, solution).repeatedAborts());
    }

    @Test
    @Check(id = "X12", title = "Shards move back and forth between the calls of a transaction")
    void repeatedMoves(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LastingFaults faults =
                    new LastingFaults(schedule, solution, Trouble.FAILED_CALLS, Trouble.CRASHES, Trouble.MOVES);
            faults.repeatedMoves();
            faults.retirements();
        });
    }

    @Test
    @Check(
            id = "X13",
            title = "Many clients and many keys meet crashes and moves",
            hint = "A shard must keep each client's latest decision, however many other clients follow."
                    + " Requests, moves and snapshots must carry all keys and values, including empty ones.",
            hintFor = "serializable")
    void large(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LargeWorkloads.manyKeys(schedule, solution);
            LargeWorkloads.manyCrashes(schedule, solution);
            LargeWorkloads.manyClients(schedule, solution);
        });
    }

    @Test
    @Check(id = "X14", title = "Clients share long-lived coordinators under random faults", schedules = 25)
    void pooled(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> PooledWorkload.run(schedule, solution));
    }

    @Test
    @Check(
            id = "X15",
            title = "A paused coordinator is overtaken, in several starting states",
            hint = "Record every holder of a shared lock. Compare a holder's client, number and attempt"
                    + " separately, because joined strings can be equal for different clients.",
            hintFor = "serializable")
    void overtakenInStates(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new StateSweeps(schedule, solution).overtake());
    }

    @Test
    @Check(
            id = "X16",
            title = "Shards move and replicas are replaced during a pause, in every starting state",
            hint = "release and snapshot must keep every holder of every lock, all decisions, and each client's"
                    + " latest finished attempt.",
            hintFor = "serializable")
    void handedOverInEveryState(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new StateSweeps(schedule, solution).handOver());
    }

    @Test
    @Check(
            id = "X17",
            title = "Several readers and writers stall on the same keys under random faults",
            schedules = 40,
            hint = "Ending an attempt releases only its own locks, also if the request is repeated. Several"
                    + " readers can hold one key, and names can share a prefix or a hash code.",
            hintFor = "serializable")
    void overlaps(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> OverlapWorkload.run(schedule, solution));
    }

    @Test
    @Check(
            id = "X18",
            title = "Some shards of a transaction leave their common group at each call in turn",
            hint = "If one request covers several shards, the group must check that it owns each of them, and"
                    + " the coordinator must resend the rest.",
            hintFor = "serializable")
    void partialMoves(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> PartialMoves.run(schedule, solution));
    }

    @Test
    @Check(
            id = "X19",
            title = "A later attempt meets the requests and the rival of an earlier one",
            hint = "Locks and remembered decisions belong to one client, number and attempt. Nothing about an"
                    + " earlier attempt may replace or release a lock of a later one.",
            hintFor = "serializable")
    void laterAttempts(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            LaterAttempts attempts = new LaterAttempts(schedule, solution);
            attempts.meetOldRequests();
            attempts.meetSlowRival();
        });
    }

    @Test
    @Check(
            id = "X20",
            title = "A transaction on unused keys is independent of earlier trouble",
            hint = "A coordinator starts each transaction afresh. It must not carry over a backoff, or requests"
                    + " to the groups of an earlier transaction.",
            hintFor = "slow")
    void independentInEveryState(TransactionsSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> ProgressLimits.requireIndependenceInEveryState(schedule, solution));
    }

    private static List<String> keysOfTwoShards(RandomStream random) {
        int shard = random.nextInt(Shards.COUNT - 1);
        return List.of(Programs.keyIn(shard, 0), Programs.keyIn(shard + 1, 0));
    }
}
