package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionSystem;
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
    static void afterwards(Sweeps sweeps, Conflict conflict, Consumer<TransactionSystem> beforeDuplicates) {
        for (boolean isPrefix : List.of(true, false)) {
            conflict.sweep(sweeps, (system, call) -> {
                int first = system.groups().requestCount();
                Execution finished =
                        Conflict.victimClient(system).begin(conflict.victim()).await();
                int requests = system.groups().requestCount();
                conflict.runRivals(system);
                beforeDuplicates.accept(system);
                if (call < requests - first) {
                    system.groups().repeat(isPrefix ? first : first + call, first + call + 1);
                }
                return finished;
            });
        }
    }

    /** The requests of the victim's previous transaction arrive at each call of its next one. */
    static void duringNextTransaction(Sweeps sweeps, Conflict conflict) {
        for (boolean hasRival : List.of(true, false)) {
            conflict.sweep(sweeps, (system, call) -> {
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
    static void duringRetry(Sweeps sweeps, Conflict conflict) {
        conflict.sweepPairs(sweeps, new Fault.CrashAfter(), (system, _, call) -> {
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
