package dev.assay.exam;

import dev.assay.simulator.FixedText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The accepted answers to a back-of-the-envelope question. These are the true value, anything within a tolerance, and the
 * true value rounded to one or two significant digits. A tie may be rounded either way.
 *
 * <pre>{@code
 * Estimate.of(2e6 / 86_400).withinPercent(5).unlike(2e6 / 1_440).check("ordersPerSecond", estimates.ordersPerSecond());
 * }</pre>
 *
 * <p>This accepts 23.15, 24, 23 and 20. If a {@linkplain #unlike typical wrong method} gives one of the rounded values,
 * rounding would hide that mistake. The question is then <i>exact</i>: it accepts only its tolerance, and must tell
 * students so.
 */
public final class Estimate {
    /** Removes the error of floating-point arithmetic, which would otherwise decide ties and bounds. */
    private static final MathContext WITHOUT_NOISE = new MathContext(12);

    /** A wrong method gives a value if the two agree in this many significant digits. */
    private static final MathContext SAME_RESULT = new MathContext(3);

    private final double value;
    private final double min;
    private final double max;
    private final List<Double> wrongValues;

    private Estimate(double value, double min, double max, List<Double> wrongValues) {
        if (!Double.isFinite(value) || !(min <= value && value <= max)) {
            throw new IllegalArgumentException(
                    "the true value " + value + " must be finite, and between " + min + " and " + max);
        }
        this.value = value;
        this.min = min;
        this.max = max;
        this.wrongValues = wrongValues;
        for (double wrong : wrongValues) {
            if (!Double.isFinite(wrong) || accepts(wrong)) {
                throw new IllegalArgumentException("the wrong value " + wrong + " must be finite, and outside the"
                        + " tolerance of " + value + "; narrow the tolerance, or choose other inputs");
            }
        }
    }

    /**
     * A question with this true value, and without a tolerance.
     *
     * @throws IllegalArgumentException if the value is not finite
     */
    public static Estimate of(double value) {
        return new Estimate(value, value, value, List.of());
    }

    /** Sets the tolerance to so many percent of the true value, in both directions; at least 0. */
    public Estimate withinPercent(double percent) {
        return within(Math.abs(value) * percent / 100);
    }

    /** Sets the tolerance to this distance from the true value, in the answer's unit; at least 0. */
    public Estimate within(double distance) {
        double generous = distance * (1 + 1e-9); // so that an answer on the bound is inside
        return between(value - generous, value + generous);
    }

    /** Sets the tolerance to these bounds, inclusive, which must enclose the true value. */
    public Estimate between(double min, double max) {
        return new Estimate(value, min, max, wrongValues);
    }

    /**
     * Sets the results of the typical wrong methods, none of which is accepted.
     *
     * @throws IllegalArgumentException if one of them is not finite, or is within the tolerance
     */
    public Estimate unlike(double... results) {
        return new Estimate(value, min, max, Arrays.stream(results).boxed().toList());
    }

    /** Whether an answer is right. An infinite answer, or one that is not a number, never is. */
    public boolean accepts(double answer) {
        if (!Double.isFinite(answer)) {
            return false;
        }
        return (min <= answer && answer <= max) || (isRoundedValue(decimal(answer)) && !isExact());
    }

    /**
     * Requires a right answer from a method without parameters.
     *
     * @param method its name, as {@linkplain FixedText fixed text}
     * @throws dev.assay.simulator.Violation of the rule {@code estimate}, which reveals nothing about the true value
     */
    public void check(String method, double answer) {
        check(method, "", answer);
    }

    /**
     * Like {@link #check(String, double)}, for a method with parameters.
     *
     * @param arguments the call's arguments, which appear only in the failure's details
     */
    public void check(String method, String arguments, double answer) {
        String verdict = isExact() ? "is not the exact answer." : "is not close enough to the correct answer.";
        Require.that(
                "estimate",
                accepts(answer),
                FixedText.of("The result of ", method, "() ", verdict),
                method + "(" + arguments + ") returned " + answer + ", which " + verdict);
    }

    private boolean isExact() {
        return wrongValues.stream()
                .filter(Double::isFinite)
                .map(wrong -> decimal(wrong).round(SAME_RESULT))
                .anyMatch(this::isRoundedValue);
    }

    private boolean isRoundedValue(BigDecimal number) {
        return Stream.of(RoundingMode.HALF_UP, RoundingMode.HALF_DOWN)
                .flatMap(tie -> Stream.of(new MathContext(1, tie), new MathContext(2, tie)))
                .anyMatch(digits -> decimal(value).round(digits).compareTo(number) == 0);
    }

    private static BigDecimal decimal(double number) {
        return new BigDecimal(number, WITHOUT_NOISE);
    }
}
