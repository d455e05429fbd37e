package dev.assay.labs.hotel.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SwitchedFaults;
import dev.assay.simulator.service.World;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Work that comes after a full page of rows, whatever page size the solution has chosen. */
@Part(id = Part.STRESS, title = "Stress")
final class FullPages {
    private static final int MAX_FILLED_ROWS = 10_000;
    private static final long HOLD_MILLIS = 60_000;
    private static final String LAST = "z";
    private static final String TICK_HINT =
            "Finished work fills any page sooner or later. Scan a table that contains only"
                    + " unfinished work, and continue until a page is not full.";

    @Test
    @Check(
            id = "X15",
            title = "The daily job with more room types than its largest page",
            hint = "A larger limit does not replace paging. Continue the scan until a page is not full.",
            hintFor = "roll")
    void roll(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule, Faults.none());
            hotel.answer(hotel.server(0).request("roll", service -> service.roll(Hotel.TODAY)));
            int types = hotel.store().maxScanLimit(MAX_FILLED_ROWS) + 1;
            for (int type = 1; type <= types; type++) {
                hotel.store().seed(Schema.ROOM_TYPES, Schema.roomTypeId(2, type), new RoomTypeRow(4, 8_000));
            }
            hotel.answer(hotel.server(0).request("roll", service -> service.roll(Hotel.TODAY)));
            Require.that(
                    "roll",
                    hotel.store().committed(Schema.INVENTORY, Schema.nightId(2, types, Hotel.TODAY)) != null,
                    "roll() created no night for a room type that is not on the first page.",
                    "roll() created no night for the last of " + types + " room types.");
        });
    }

    @Test
    @Check(
            id = "X16",
            title = "A hold expires behind a full page of finished reservations",
            hint = TICK_HINT,
            hintFor = "expiry")
    void expiry(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule, Faults.none());
            int finished = holdBehindFullPage(hotel, id -> hotel.answer(hotel.cancel(0, id)));
            hotel.runFor(HOLD_MILLIS);
            Require.about(LAST)
                    .that(
                            "expiry",
                            leaves(hotel, Status.PENDING_HOLD, 30_000),
                            "tick() did not expire a hold that came after many finished reservations, so its rooms stayed reserved.",
                            "The hold " + LAST + ", which came after " + finished
                                    + " canceled ones, had not expired 30 s after its end.");
        });
    }

    @Test
    @Check(
            id = "X17",
            title = "A payment is resumed behind a full page of finished payments",
            hint = TICK_HINT,
            hintFor = "I6")
    void payment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            SwitchedFaults outage =
                    new SwitchedFaults(call -> call.port().equals("psp") ? new Fault.Refused() : Faults.NONE);
            outage.switchOff();
            Hotel hotel = open(solution, schedule, outage);
            int finished = holdBehindFullPage(hotel, id -> hotel.answer(hotel.pay(0, id, "visa")));
            outage.switchOn();
            Request<PayReply> pay = hotel.pay(0, LAST, "visa");
            hotel.world().runUntil(() -> pay.state() != Request.State.RUNNING, HOLD_MILLIS);
            outage.switchOff();
            hotel.runFor(120_000);
            Require.about(LAST)
                    .that(
                            "I6",
                            leaves(hotel, Status.PENDING_PAYMENT, 120_000),
                            "tick() did not finish an interrupted payment that came after many finished ones.",
                            "The payment of " + LAST + ", which came after " + finished
                                    + " finished ones, was not resumed after an outage.");
        });
    }

    /** Starts one instance, which does not tick yet. */
    private static Hotel open(HotelSolution solution, Schedule schedule, Faults faults) {
        World world = new World(RandomChain.setup(solution, schedule).withFaults(faults));
        HotelConfig config = new HotelConfig(0, HOLD_MILLIS, 0, 30, 1);
        Hotel hotel = new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                .sell(1, 1, Hotel.TODAY, 1, MAX_FILLED_ROWS + 1, 10_050);
        hotel.boot("a");
        return hotel;
    }

    /** Finishes as many reservations as a tick asks for at once, holds {@link #LAST}, and returns that number. */
    private static int holdBehindFullPage(Hotel hotel, Consumer<String> finish) {
        hotel.tick(true).runFor(20_000);
        hotel.tick(false);
        int rows = hotel.store().maxScanLimit(MAX_FILLED_ROWS);
        for (int i = 0; i < rows; i++) {
            hotel.answer(hotel.hold(0, Hotel.stay("r" + i, Hotel.TODAY, 1, 1)));
            finish.accept("r" + i);
        }
        hotel.runFor(1);
        hotel.answer(hotel.hold(0, Hotel.stay(LAST, Hotel.TODAY, 1, 1)));
        return rows;
    }

    /** Starts the ticks, and returns whether the last reservation leaves a status in time. */
    private static boolean leaves(Hotel hotel, Status status, long maxMillis) {
        hotel.tick(true);
        return hotel.world().runUntil(() -> hotel.reservation(LAST).status() != status, maxMillis);
    }
}
