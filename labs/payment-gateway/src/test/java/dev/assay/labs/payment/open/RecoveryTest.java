package dev.assay.labs.payment.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.MessageRecovery;
import dev.assay.labs.payment.testbed.PayoutRecovery;
import dev.assay.labs.payment.testbed.SaleRecovery;
import org.junit.jupiter.api.Test;

/** Tests that a process which has survived many outages works as well as a new one. */
@Part(id = "P", title = "Public tests")
final class RecoveryTest {
    @Test
    @Check(id = "P30", title = "After many outages, sales are charged and booked as before")
    void sales(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> SaleRecovery.run(solution, solution.money(), schedule));
    }

    @Test
    @Check(id = "P31", title = "After many outages, events and dead letters are handled as before")
    void messages(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> MessageRecovery.run(solution, solution.money(), schedule));
    }

    @Test
    @Check(id = "P32", title = "After many outages, payouts are settled as before")
    void payouts(PaymentSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> PayoutRecovery.run(solution, solution.money(), schedule));
    }
}
