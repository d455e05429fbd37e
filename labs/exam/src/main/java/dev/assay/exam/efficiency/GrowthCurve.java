package dev.assay.exam.efficiency;

import dev.assay.exam.protocol.Measurement.Bound;
import dev.assay.exam.protocol.Measurement.Point;
import java.util.Arrays;
import java.util.List;

/**
 * Decides whether the counts for doubling sizes exceed a bound. A correct solution may have any constant factor, a fixed
 * overhead, a threshold at which it changes its method, or costs that jump when it resizes. So only growth that is both
 * large and sustained counts. The thresholds are empirical; docs/performance.md has the survey.
 */
final class GrowthCurve {
    /** When n quadruples, an extra factor of n grows by 3 to 4, and the phase of a resizing by at most about 2. */
    private static final double MIN_RISE = 2.5;

    /** Over a 16-fold n. A hash table that starts large and fills up to its load factor stays below this. */
    private static final double MIN_FACTOR = 3;

    /** This much for each unit of the bound is significant however large the fixed overhead is. */
    private static final double MIN_EXCESS = 1_000;

    /** A jump this large needs no second one to confirm it. It happens when a preallocated array is used up. */
    private static final double MIN_JUMP = 20;

    /** An extra factor of log n must show in this many doublings in a row, and reach this factor over them. */
    private static final int STEADY_DOUBLINGS = 8;

    private static final double MIN_STEADY_FACTOR = 1.6;

    /** The highest count so far, divided by the bound. It levels off if the bound holds. */
    private final double[] ratios;

    /** The same without the fixed overhead and the lowest constant factor, which could hide a faster-growing term. */
    private final double[] excesses;

    private final double lowestSlope;
    private final int last;

    /** Takes at least one point. */
    GrowthCurve(Bound bound, List<Point> points) {
        last = points.size() - 1;
        ratios = new double[last + 1];
        double[] slopes = new double[last + 1];
        Point first = points.getFirst();
        long highest = 0;
        for (int i = 0; i <= last; i++) {
            highest = Math.max(highest, points.get(i).count());
            double allowed = bound.at(points.get(i).size());
            ratios[i] = highest / allowed;
            slopes[i] = (highest - first.count()) / Math.max(1, allowed - bound.at(first.size()));
        }
        double lowest = Arrays.stream(slopes)
                .skip(bound == Bound.CONSTANT ? 0 : 1)
                .min()
                .orElse(0);
        lowestSlope = lowest;
        excesses =
                Arrays.stream(slopes).map(slope -> Math.max(0, slope - lowest)).toArray();
    }

    /** The verdict once no larger size will be measured. */
    boolean exceedsBound() {
        return hasPolynomialExcess() || hasSteadyExcess() || (hasJumped() && excesses[last] >= MIN_EXCESS);
    }

    /** Whether the counts have outgrown the bound by about a factor of n over the last four doublings. */
    boolean hasPolynomialExcess() {
        if (last < 4 || !risesAt(last) || !risesAt(last - 2)) {
            return false;
        }
        // An average rises too when a solution changes its method at some size, but it starts abruptly and levels off.
        boolean startedEarly = continuesAt(last) || ratios[last - 2] >= 2 * ratios[last - 4];
        boolean isAccelerating = excesses[last] + excesses[last - 2] >= 2 * excesses[last - 1];
        boolean isLarge =
                ratios[last] >= MIN_FACTOR * ratios[last - 4] || excesses[last] >= Math.max(MIN_EXCESS, lowestSlope);
        return startedEarly && (isAccelerating || continuesAt(last - 2)) && isLarge;
    }

    /** Whether the last count is far beyond what the bound allows after the earlier ones. */
    boolean hasJumped() {
        return last >= 1 && ratios[last] >= MIN_JUMP * max(ratios, last - 6, Math.max(0, last - 2));
    }

    private boolean risesAt(int index) {
        return excesses[index] > MIN_RISE * max(excesses, index - 6, index - 2);
    }

    /** Whether a fair share of the excess was already there at a quarter of the size. */
    private boolean continuesAt(int index) {
        return excesses[index] <= 10 * excesses[index - 2];
    }

    /** A ratio that converges slows down, and that of a table which fills up starts late. One of log n does neither. */
    private boolean hasSteadyExcess() {
        int first = last - STEADY_DOUBLINGS;
        if (first < 0) {
            return false;
        }
        for (int i = first; i < last; i++) {
            if (ratios[i + 1] <= ratios[i]) {
                return false;
            }
        }
        double middle = ratios[first + STEADY_DOUBLINGS / 2];
        return ratios[last] >= MIN_STEADY_FACTOR * ratios[first]
                && middle >= 1.25 * ratios[first]
                && ratios[last] - middle >= 0.75 * (middle - ratios[first]);
    }

    private static double max(double[] values, int from, int through) {
        return Arrays.stream(values, Math.max(0, from), through + 1).max().orElseThrow();
    }
}
