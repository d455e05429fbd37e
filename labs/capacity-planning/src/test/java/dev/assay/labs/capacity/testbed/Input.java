package dev.assay.labs.capacity.testbed;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.OptionalDouble;

/**
 * One input of a case's workloads.
 *
 * @param name its name in the workload's record
 * @param example its value in the handout's example
 * @param strict its value in a strict workload, if it is a promise
 */
public record Input(String name, double example, double min, double max, OptionalDouble strict) {
    public Input {
        if (example < min || example > max) {
            throw new IllegalArgumentException("the example of " + name + " is outside its range");
        }
    }

    static Input of(String name, double example, double min, double max) {
        return new Input(name, example, min, max, OptionalDouble.empty());
    }

    /** A promise that has the same value in all workloads that are not strict. */
    static Input promise(String name, double relaxed, double strict) {
        return of(name, relaxed, relaxed, relaxed).strictly(strict);
    }

    /**
     * A value on the logarithmic scale of the range, with three significant digits. If the range starts at 10 or
     * more, it is a whole number.
     *
     * @param position from 0 for the minimum to 1 for the maximum
     */
    public double at(double position) {
        double value = BigDecimal.valueOf(min * StrictMath.pow(max / min, position))
                .round(new MathContext(3))
                .doubleValue();
        return min >= 10 ? Math.rint(value) : value;
    }

    Input strictly(double value) {
        return new Input(name, example, min, max, OptionalDouble.of(value));
    }
}
