package dev.assay.labs.payment.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import org.junit.jupiter.api.Test;

/** How big it has to be. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    private static void near(String method, double expected, double tolerance, double answer) {
        if (!(Math.abs(answer - expected) <= expected * tolerance)) {
            throw Violation.of(
                    "estimate",
                    FixedText.of(method, " is not close enough to the correct answer."),
                    method + " is " + answer + ", which is off by more than " + Math.round(tolerance * 100)
                            + " %.");
        }
    }

    @Test
    @Check(
            id = "Q1",
            title = "Payments per second",
            points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void paymentsPerSecond(PaymentSolution solution) {
        near("paymentsPerSecond()", 11.574, 0.15, solution.estimates().paymentsPerSecond());
    }

    @Test
    @Check(
            id = "Q2",
            title = "Calls in flight at the peak",
            points = 1,
            hint = "Use Little's law: multiply the arrivals per second by the duration of a call in seconds.",
            hintFor = "estimate")
    void inFlight(PaymentSolution solution) {
        near("callsInFlightAtPeak()", 34.722, 0.10, solution.estimates().callsInFlightAtPeak());
    }

    @Test
    @Check(
            id = "Q3",
            title = "The journal's growth",
            points = 1,
            hint = "Multiply the orders per day, the legs per order, the bytes per leg and the days.",
            hintFor = "estimate")
    void growth(PaymentSolution solution) {
        near("journalGigabytesPerYear()", 170.82, 0.10, solution.estimates().journalGigabytesPerYear());
    }

    @Test
    @Check(
            id = "Q4",
            title = "The total wait before an order is given up",
            points = 1,
            hint = "Six attempts have five waits between them.",
            hintFor = "estimate")
    void waiting(PaymentSolution solution) {
        near("secondsBeforeGivingUp()", 31, 0.0, solution.estimates().secondsBeforeGivingUp());
    }
}
