package dev.assay.labs.raftlog.stress;

import dev.assay.simulator.Schedule;

/** Runs the cases of a sweep. Each has its own limits, and a replay can skip those that passed. */
final class Sweep {
    private Sweep() {}

    /** The label must be unique within the schedule. */
    static void runCase(Schedule schedule, String label, Runnable run) {
        boolean maySkip = schedule.isRevised("separate cases");
        schedule.trial().runCase(() -> {
            if (!maySkip || schedule.includes("case " + label)) {
                run.run();
            }
        });
    }
}
