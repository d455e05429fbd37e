package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Demand;
import java.util.List;

/**
 * One step of a run, and the conditions in it.
 *
 * @param step from 0 to 179
 */
public record Moment(Scenario scenario, Demand demand, int step) {
    public static final int STEPS = 180;
    public static final int STEPS_PER_MINUTE = 6;
    public static final double SECONDS_PER_DAY = 86_400;
    static final double STEP_SECONDS = 10;
    private static final int PEAK_START = 5 * STEPS_PER_MINUTE;
    private static final int PEAK_END = 15 * STEPS_PER_MINUTE;
    private static final int REFILL_END = PEAK_START + (int) (Catalog.CACHE_REFILL_SECONDS / STEP_SECONDS);

    /** The steps whose traffic or rules differ from those of the step before. */
    private static final List<Integer> CHANGES = List.of(0, PEAK_START, REFILL_END, PEAK_END, STEPS - 1, STEPS);

    boolean isChange() {
        return CHANGES.contains(step);
    }

    int nextChange() {
        return CHANGES.stream().filter(change -> change > step).findFirst().orElseThrow();
    }

    /** The current rate of something whose daily total is given for today. */
    double perSecond(double perDay) {
        return grown(perDay) / SECONDS_PER_DAY * (isPeak() ? demand.peakFactor() : 1);
    }

    double grown(double today) {
        return scenario == Scenario.PEAK ? today : today * demand.growthFactor();
    }

    boolean isDuring(Scenario disturbance) {
        return scenario == disturbance && isPeak();
    }

    boolean isStartOf(Scenario disturbance) {
        return scenario == disturbance && step == PEAK_START;
    }

    /** Whether a cache has lost entries less than five minutes ago. */
    boolean isRefillTime() {
        return (isDuring(Scenario.COLD) || isDuring(Scenario.ZONE)) && step < REFILL_END;
    }

    boolean isAfterPeak() {
        return step >= PEAK_END;
    }

    boolean isLast() {
        return step == STEPS - 1;
    }

    int minute() {
        return step / STEPS_PER_MINUTE;
    }

    /** How many of the machines are up. */
    int running(int machines) {
        return isDuring(Scenario.ZONE) ? machines - Math.ceilDiv(machines, 3) : machines;
    }

    private boolean isPeak() {
        return step >= PEAK_START && step < PEAK_END;
    }
}
