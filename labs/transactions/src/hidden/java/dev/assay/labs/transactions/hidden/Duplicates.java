package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.testbed.CallSweep;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import java.util.List;
import java.util.function.Consumer;

/** Scenarios in which the groups execute a client's old requests again. */
final class Duplicates {
    private Duplicates() {}

    /**
     * The victim and the rival finish. Then the victim's requests are repeated up to each one in turn, which looks like
     * a coordinator that starts over and crashes; and then each request is repeated alone.
     */
    static void afterwards(Schedule schedule, Conflict conflict, Consumer<TransactionSystem> beforeDuplicates) {
        for (boolean isPrefix : List.of(true, false)) {
            new CallSweep(schedule, conflict.deployment()).run((system, call) -> {
                Execution finished =
                        Conflict.victimClient(system).begin(conflict.victim()).await();
                int requests = system.groups().requestCount();
                conflict.runRivals(system);
                beforeDuplicates.accept(system);
                if (call < requests) {
                    system.groups().repeat(isPrefix ? 0 : call, call + 1);
                }
                return finished;
            });
        }
    }

    /** The requests of the victim's previous transaction arrive at each call of its next one. */
    static void duringNextTransaction(Schedule schedule, Conflict conflict) {
        for (boolean hasRival : List.of(true, false)) {
            new CallSweep(schedule, conflict.deployment()).run((system, call) -> {
                Conflict.victimClient(system)
                        .run(update("first", conflict.keys().toArray(String[]::new)));
                int requests = system.groups().requestCount();
                conflict.runRivals(system);
                Execution next = conflict.strike(system, call, TransactionSystem.LONG_PAUSE);
                system.groups().repeat(0, requests);
                if (hasRival) {
                    conflict.runRivals(system);
                }
                return next;
            });
        }
    }

    /** The requests of a crashed coordinator, and of the rival that cleaned up, arrive at each call of the retry. */
    static void duringRetry(Schedule schedule, Conflict conflict) {
        conflict.sweepPairs(schedule, new Fault.CrashAfter(), (system, _, call) -> {
            conflict.runRivals(system);
            int requests = system.groups().requestCount();
            Execution retry = Conflict.victimClient(system).retry();
            retry.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
            system.groups().repeat(0, requests);
            conflict.runRivals(system);
            return retry;
        });
    }
}
