package dev.assay.labs.transactions.testbed;

import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Runs a scenario once for each call of one execution, each time in a new system. A test can thus inject a fault at
 * every step of a protocol without knowing the protocol.
 *
 * @param first how many calls at the start of the execution are tried
 * @param last how many calls at its end are tried; any calls in between are usually polls for a lock
 */
public record CallSweep(Schedule schedule, Deployment deployment, int first, int last) {
    /** A call that no execution reaches. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** What happens in each run. */
    @FunctionalInterface
    public interface Scenario {
        /**
         * Runs the scenario with a fault at one call.
         *
         * @param call the argument for {@link Execution#failAt}; {@link #NEVER} in the run that counts the calls
         * @return the execution that got the fault
         */
        Execution run(TransactionSystem system, int call);
    }

    /** A sweep over up to 40 calls. */
    public CallSweep(Schedule schedule, Deployment deployment) {
        this(schedule, deployment, 20, 20);
    }

    /** Runs the scenario without its fault, and then with the fault at each call. */
    public void run(Scenario scenario) {
        run(scenario, calls(scenario));
    }

    void run(Scenario scenario, List<Integer> calls) {
        Explorer.everyCase(
                schedule,
                calls,
                call -> TransactionSystem.run(schedule, deployment, system -> scenario.run(system, call)));
    }

    /** Runs the scenario without its fault, and returns the calls to try. */
    public List<Integer> calls(Scenario scenario) {
        List<Execution> counted = new ArrayList<>();
        TransactionSystem.run(schedule, deployment, system -> counted.add(scenario.run(system, NEVER)));
        int count = counted.getFirst().calls();
        return IntStream.range(0, count)
                .filter(call -> call < first || call >= count - last)
                .boxed()
                .toList();
    }
}
