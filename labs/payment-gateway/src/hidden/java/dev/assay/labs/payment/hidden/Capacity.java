package dev.assay.labs.payment.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.payment.Estimates;
import dev.assay.labs.payment.PaymentSolution;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    @Test
    @Check(
            id = "Q1",
            title = "Payments per second",
            points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void paymentsPerSecond(PaymentSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(11.574).withinPercent(15).unlike(1e6 / 28_800, 1e6 / 1_440)
                .check("paymentsPerSecond", estimates.paymentsPerSecond());
    }

    @Test
    @Check(
            id = "Q2",
            title = "Calls in flight at the peak",
            points = 1,
            hint = "Use Little's law: multiply the arrivals per second by the duration of a call in seconds.",
            hintFor = "estimate")
    void inFlight(PaymentSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(34.722).withinPercent(10).unlike(3.4722, 34_722)
                .check("callsInFlightAtPeak", estimates.callsInFlightAtPeak());
    }

    @Test
    @Check(
            id = "Q3",
            title = "The journal's growth",
            points = 1,
            hint = "Multiply the orders per day, the legs per order, the bytes per leg and the days.",
            hintFor = "estimate")
    void growth(PaymentSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(170.82).withinPercent(10).unlike(170.82 / 1.3, 170.82 / 3)
                .check("journalGigabytesPerYear", estimates.journalGigabytesPerYear());
    }

    @Test
    @Check(
            id = "Q4",
            title = "The total wait before an order is given up",
            points = 1,
            hint = "Six attempts have five waits between them.",
            hintFor = "estimate")
    void waiting(PaymentSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(31).unlike(63, 30, 16).check("secondsBeforeGivingUp", estimates.secondsBeforeGivingUp());
    }
}
