package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Update;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import java.util.List;
import java.util.Set;

/**
 * A transaction stalls, and a rival cleans up in only one of its shards. The client's later attempt or transaction then
 * pauses at each call in turn, and meets what is left of the first attempt.
 */
public final class LaterAttempts {
    private static final String CLIENT = "teller";
    private static final Fault RIVAL_PAUSE = new Fault.Pause(300_000);
    private static final Fault LONGEST_PAUSE = new Fault.Pause(600_000);

    /** How the client's first attempt stalls, and what follows it. */
    private enum Sequel {
        /** The coordinator pauses halfway, and continues. */
        RESUMED,
        /** It crashes halfway, and the client retries. */
        RETRIED,
        /** It crashes halfway, and the client retries and begins its next transaction. */
        NEXT,
        /** The same after a crash before the last call. */
        NEXT_AFTER_COMMIT;

        Execution stall(TransactionSystem system, Program program, int callCount) {
            int call = this == NEXT_AFTER_COMMIT ? callCount - 1 : (callCount + 1) / 2;
            Fault fault = this == RESUMED ? TransactionSystem.LONG_PAUSE : new Fault.CrashBefore();
            return system.client(CLIENT).begin(program).failAt(call, fault).awaitFault();
        }

        Execution follow(TransactionSystem system, Program program, Execution stalled) {
            TransactionClient client = system.client(CLIENT);
            return switch (this) {
                case RESUMED -> stalled;
                case RETRIED -> client.isWaiting() ? client.retry() : stalled;
                case NEXT, NEXT_AFTER_COMMIT -> {
                    client.retryIfWaiting();
                    yield client.begin(program);
                }
            };
        }
    }

    private final Deployment deployment;
    private final Sweeps sweeps;
    private final List<String> keys;

    /** The schedule chooses three shards. */
    public LaterAttempts(Schedule schedule, TransactionsSolution solution) {
        deployment = Deployment.of(solution);
        sweeps = new Sweeps(schedule, Trouble.values());
        int lowest = schedule.stream("shards").nextInt(Shards.COUNT - 2);
        keys = List.of(keyIn(lowest, 0), keyIn(lowest + 1, 0), keyIn(lowest + 2, 0));
    }

    /** The rival pauses at each of its last calls, and resumes with what it has learned about the first attempt. */
    public void meetSlowRival() {
        Program program = update("red", keys.getFirst(), keys.getLast());
        Program rival = update("blue", keys.getLast());
        int callCount = countCalls(program);
        CallSweep sweep = lastCalls(5);
        for (Sequel sequel : Sequel.values()) {
            List<Integer> rivalCalls = sweep.calls((system, _) -> {
                sequel.stall(system, program, callCount);
                return system.client("rival").begin(rival);
            });
            for (int rivalCall : rivalCalls) {
                sweeps.run(sweep, CLIENT, keys, (system, call) -> {
                    Execution stalled = sequel.stall(system, program, callCount);
                    system.client("rival")
                            .begin(rival)
                            .failAt(rivalCall, RIVAL_PAUSE)
                            .awaitFault();
                    return sequel.follow(system, program, stalled)
                            .failAt(call, LONGEST_PAUSE)
                            .awaitFault();
                });
            }
        }
    }

    /** The old requests arrive again. Then the rival writes the other two shards, which shows whether a lock was lost. */
    public void meetOldRequests() {
        for (List<String> order : List.of(keys, keys.reversed())) {
            for (Set<String> writes : List.of(Set.of(order.getFirst()), Set.copyOf(keys))) {
                meetOldRequests(new Update("red", Set.copyOf(keys), writes), order);
            }
        }
    }

    private void meetOldRequests(Program program, List<String> order) {
        int callCount = countCalls(program);
        for (Sequel sequel : List.of(Sequel.RETRIED, Sequel.NEXT)) {
            sweeps.run(lastCalls(8), CLIENT, keys, (system, call) -> {
                Execution stalled = sequel.stall(system, program, callCount);
                system.client("rival").run(update("blue", order.getFirst()));
                int requests = system.groups().requestCount();
                Execution later = sequel.follow(system, program, stalled);
                later.failAt(call, LONGEST_PAUSE).awaitFault();
                system.groups().repeat(0, requests);
                system.client("rival").run(update("green", order.get(1), order.get(2)));
                return later;
            });
        }
    }

    private int countCalls(Program program) {
        return lastCalls(Integer.MAX_VALUE)
                .calls((system, _) -> system.client(CLIENT).begin(program))
                .size();
    }

    private CallSweep lastCalls(int count) {
        return new CallSweep(sweeps.schedule(), deployment, 0, count);
    }
}
