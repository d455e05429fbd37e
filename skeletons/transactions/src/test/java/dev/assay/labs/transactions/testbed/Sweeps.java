package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import java.util.List;

/**
 * The fault sweeps of one schedule. Each tries all its calls in an empty system, and then one of them in another
 * {@link StartingState}. The states take turns; {@link StateSweeps} tries every call in every state.
 */
public final class Sweeps {
    private final Schedule schedule;
    private final boolean hasStates;
    private final RandomStream random;
    private final List<StartingState> states;
    private int turn;

    /** Uses the states that have no other trouble than this. */
    public Sweeps(Schedule schedule, Trouble... allowed) {
        this.schedule = schedule;
        hasStates = schedule.isRevised("starting states");
        random = schedule.stream("starting states");
        List<StartingState> all = StartingState.with(allowed);
        states = Draw.shuffled(random, all.subList(1, all.size()));
    }

    /** The schedule of all its runs. */
    public Schedule schedule() {
        return schedule;
    }

    /** Sweeps a scenario in which the named client uses these keys. */
    public void run(CallSweep sweep, String client, List<String> keys, CallSweep.Scenario scenario) {
        List<Integer> calls = sweep.calls(scenario);
        sweep.run(scenario, calls);
        if (hasStates && !calls.isEmpty()) {
            StartingState state = states.get(turn++ % states.size());
            CallSweep.Scenario later = state.before(client, keys.toArray(String[]::new), scenario);
            int call = Draw.from(random, calls);
            Explorer.tryOne(
                    schedule,
                    () -> TransactionSystem.run(schedule, sweep.deployment(), system -> later.run(system, call)));
        }
    }
}
