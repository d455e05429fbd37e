package dev.assay.labs.hotel.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.testbed.HoldRecovery;
import dev.assay.labs.hotel.testbed.PaymentRecovery;
import org.junit.jupiter.api.Test;

/** Tests that a process which has survived many outages works as well as a new one. */
@Part(id = "P", title = "Public tests")
final class RecoveryTest {
    @Test
    @Check(id = "P29", title = "After many outages, holds and the sweeper work as before")
    void holds(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> HoldRecovery.run(solution, solution.stays(), schedule));
    }

    @Test
    @Check(id = "P30", title = "After many outages, payments and refunds work as before")
    void payments(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> PaymentRecovery.run(solution, solution.stays(), schedule));
    }
}
