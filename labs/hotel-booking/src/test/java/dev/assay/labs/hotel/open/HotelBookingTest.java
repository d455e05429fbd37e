package dev.assay.labs.hotel.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.Estimates;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.NightChanged;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.Offer;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.SearchView;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.Stays;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Examples to work with. The hidden tests ask the same questions with other numbers, and a few more. */
@Part(id = "P", title = "Public tests")
final class HotelBookingTest {
    private static final LocalDate FIRST = Hotel.TODAY.plusDays(3);

    private static World.Setup setup(HotelSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5));
    }

    private static Hotel hotel(HotelSolution solution, Schedule schedule, World.Setup setup, int rooms) {
        HotelConfig config = new HotelConfig(0, 60_000, 86_400_000, 30, 10);
        return new Hotel(solution, solution.stays(), new World(setup), schedule, config, new CardBank())
                .sell(1, 1, FIRST, 5, rooms, 10_050);
    }

    @Test
    @Check(
            id = "P1",
            title = "15 rooms with 10 % overbooking give a capacity of 16",
            hint = "Use integer arithmetic, and round down.")
    void capacity(HotelSolution solution) {
        Require.equal("capacity", "capacity(15, 1000)", 16, solution.stays().capacity(15, 1_000));
        Require.equal("capacity", "capacity(10, 0)", 10, solution.stays().capacity(10, 0));
    }

    @Test
    @Check(
            id = "P2",
            title = "The nights of a two-night stay from 27 February 2026",
            hint = "The night of the check-out date is not part of the stay.")
    void nights(HotelSolution solution) {
        LocalDate checkIn = LocalDate.of(2026, 2, 27);
        Require.equal(
                "nights",
                "The list of nights from 2026-02-27 to 2026-03-01",
                List.of(checkIn, checkIn.plusDays(1)),
                solution.stays().nights(checkIn, checkIn.plusDays(2)));
    }

    @Test
    @Check(
            id = "P3",
            title = "With 7, 5 and 8 rooms left, a stay can be sold five times",
            hint = "The night with the fewest rooms left determines the result.")
    void roomsLeft(HotelSolution solution) {
        Stays stays = solution.stays();
        List<NightRow> nights =
                List.of(new NightRow(10, 3, 10_000), new NightRow(10, 5, 12_000), new NightRow(10, 2, 9_000));
        Require.equal("rooms", "The number of rooms left over nights with 7, 5 and 8", 5, stays.roomsLeft(nights, 0));
        Require.equal("price", "The price of two rooms", 62_000L, stays.price(nights, 2));
        Require.equal("walks", "The number of guests without a room", 0, stays.overCapacityWalks(nights));
    }

    @Test
    @Check(
            id = "P4",
            title = "The daily job creates the missing nights",
            hint = "Do not change nights that already exist.")
    void roll(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            hotel.store().seed(Schema.ROOM_TYPES, Schema.roomTypeId(1, 1),
                    new RoomTypeRow(9, 7_000));
            int made = hotel.answer(hotel.server(0).request("roll", service -> service.roll(Hotel.TODAY)));
            Require.equal("roll", "The count that roll returned when five of ten nights were missing", 5, made);
            Require.equal("roll", "A night that roll created", new NightRow(9, 0, 7_000), hotel.night(Hotel.TODAY));
            Require.equal("roll", "A night that existed before roll", new NightRow(3, 0, 10_050), hotel.night(FIRST));
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "A hold of three nights",
            hint = "Reserve every night of the stay, but not the night of the check-out date.")
    void oneHold(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            HoldReply reply = hotel.answer(hotel.hold(0, Hotel.stay("r1", FIRST, 3, 2)));
            Require.that(
                    "hold",
                    reply instanceof HoldReply.Held held && held.totalCents() == 60_300,
                    "A hold was not answered with Held at the sum of the rates times the number of rooms.",
                    "Two rooms for three nights at 100.50 must be held for 603.00; the answer is " + reply + ".");
            Require.equal(
                    "hold", "The number of rooms reserved on the last night", 2,
                            hotel.night(FIRST.plusDays(2)).reserved());
            Require.equal(
                    "hold",
                    "The number of rooms reserved on the day of check-out",
                    0,
                    hotel.night(FIRST.plusDays(3)).reserved());
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "Five guests want three rooms at the same time",
            schedules = 20,
            hint = "If two requests read the same version of a row, only one may write it. The other must retry.")
    void fiveGuests(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            List<Request<HoldReply>> holds = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                holds.add(hotel.hold(i % 2, Hotel.stay("r" + i, FIRST, 2, 1)));
            }
            hotel.runFor(5_000);
            long held = holds.stream().filter(hold -> hotel.answer(hold) instanceof HoldReply.Held).count();
            Require.equal("hold", "Of five guests for three rooms, the number that hold one", 3L, held);
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "An unpaid hold expires",
            hint = "tick() must find the holds that are due and expire them.")
    void expiry(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            hotel.answer(hotel.hold(0, Hotel.stay("r1", FIRST, 2, 1)));
            hotel.runFor(71_000);
            Require.equal(
                    "expiry",
                    "Eleven seconds after its end, the status of a hold",
                    Status.EXPIRED,
                    hotel.reservation("r1").status());
            Require.equal("expiry", "The number of rooms reserved", 0, hotel.night(FIRST).reserved());
        });
    }

    @Test
    @Check(
            id = "P8",
            title = "One guest pays, and another guest's card is declined",
            hint = "Authorize, then confirm, then capture. If the card is declined, release the rooms.")
    void payment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            hotel.answer(hotel.hold(0, Hotel.stay("r1", FIRST, 2, 1)));
            hotel.answer(hotel.hold(0, Hotel.stay("r2", FIRST, 2, 1)));
            Require.equal(
                    "pay", "The answer to a guest who pays", PayReply.CONFIRMED,
                            hotel.answer(hotel.pay(0, "r1", "visa")));
            Require.equal(
                    "pay",
                    "The answer to a declined card",
                    PayReply.DECLINED,
                    hotel.answer(hotel.pay(1, "r2", CardBank.DECLINED)));
            hotel.runFor(30_000);
            hotel.requireRest();
            Require.equal(
                    "cancel",
                    "The answer to a guest who cancels in time",
                    new CancelReply.Canceled(20_100),
                    hotel.answer(hotel.cancel(1, "r1")));
            hotel.runFor(30_000);
            hotel.requireRest();
        });
    }

    @Test
    @Check(
            id = "P9",
            title = "A process crashes during a payment",
            hint = "Record each step before you carry it out, so that tick() can resume the payment after a crash.")
    void crash(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int k = 0; k < 8; k++) {
                int after = k;
                Explorer.tryOne(schedule, () -> crash(solution, schedule, after));
            }
        });
    }

    private static void crash(HotelSolution solution, Schedule schedule, int after) {
        int[] from = {Integer.MAX_VALUE};
        Faults faults = call -> call.instance().equals("a") && call.index() == from[0] + after
                ? new Fault.CrashAfter()
                : Faults.NONE;
        Hotel hotel = hotel(solution, schedule, setup(solution, schedule).withFaults(faults), 3).open();
        hotel.answer(hotel.hold(0, Hotel.stay("r1", FIRST, 2, 1)));
        from[0] = hotel.server(0).instance().calls();
        PayReply reply = hotel.answer("pay", hotel.insist(0, server -> hotel.pay(server, "r1", "visa")));
        Require.that(
                "pay",
                reply == PayReply.CONFIRMED || reply == PayReply.IN_PROGRESS,
                "A guest who paid in time with a good card was told neither CONFIRMED nor IN_PROGRESS.",
                "A guest who pays in time with a good card is told " + reply + ".");
        hotel.runFor(130_000);
        hotel.requireRest();
        Require.equal(
                "pay",
                "The status of a reservation two minutes after a crash during its payment",
                "Two minutes after a crash at call " + after + " of paying, the status",
                Status.CONFIRMED,
                hotel.reservation("r1").status());
    }

    @Test
    @Check(
            id = "P10",
            title = "An offer after six changes",
            hint = "Keep the change with the highest version, not the one that arrived last.")
    void search(HotelSolution solution) {
        SearchView view = solution.search(0, solution.stays());
        view.apply(new NightChanged(1, 1, FIRST, 10, 0, 10_000, 1));
        view.apply(new NightChanged(1, 1, FIRST.plusDays(1), 10, 0, 12_000, 1));
        view.apply(new NightChanged(1, 1, FIRST, 10, 4, 10_000, 3));
        view.apply(new NightChanged(1, 1, FIRST, 10, 2, 10_000, 2));
        view.apply(new NightChanged(1, 1, FIRST.plusDays(1), 10, 1, 12_000, 2));
        view.apply(new NightChanged(2, 1, FIRST, 10, 0, 8_000, 1));
        Require.equal(
                "offer",
                "The offer of hotel 1 for two nights",
                Optional.of(new Offer(6, 10_000, 12_000, 22_000, 2)),
                view.offer(1, 1, FIRST, FIRST.plusDays(2)));
        Require.equal(
                "offer",
                "The offer of hotel 2 for two nights",
                Optional.empty(),
                view.offer(2, 1, FIRST, FIRST.plusDays(2)));
        Require.equal(
                "search",
                "The list of hotels with a room for one night",
                List.of(1L, 2L),
                view.hotelsWith(FIRST, FIRST.plusDays(1), 1));
    }

    @Test
    @Check(
            id = "P11",
            title = "Every capacity question has an answer",
            hint = "Only the graded tests check whether the answers are right.")
    void estimates(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        double[] answers = {
            estimates.bookingsPerDay(),
            estimates.bookingsPerSecond(),
            estimates.inventoryRows(),
            estimates.nightRowsChangedPerDay(),
            estimates.readyStaysPerRoomType(),
            estimates.readyStaysPerNight(),
            estimates.roomsLostBySplitting(),
            estimates.probabilityOfAWalk(),
            estimates.roomsBlockedByAbandonedHolds()
        };
        Require.that(
                "estimate",
                Arrays.stream(answers).allMatch(answer -> answer > 0),
                "Every method of Estimates must return a positive, finite number, but one did not.");
    }
}
