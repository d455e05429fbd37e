package dev.assay.labs.hotel.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.Estimates;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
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
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One small example for each main rule. The hidden tests check the same rules with more inputs and faults. */
@Part(id = "P", title = "Public tests")
final class HotelBookingTest {
    private static final LocalDate FIRST = Hotel.TODAY.plusDays(3);
    private static final long DAY_MILLIS = 86_400_000;

    /** No overbooking, holds of 10 s, and free cancellation until a day before check-in. */
    private static final HotelConfig SHORT_HOLDS = new HotelConfig(0, 10_000, DAY_MILLIS, 30, 10);

    private static World.Setup setup(HotelSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5));
    }

    private static Hotel hotel(HotelSolution solution, Schedule schedule, World.Setup setup, int rooms) {
        HotelConfig config = new HotelConfig(0, 60_000, 86_400_000, 30, 10);
        return new Hotel(solution, solution.stays(), new World(setup), schedule, config, new CardBank())
                .sell(1, 1, FIRST, 5, rooms, 10_050);
    }

    /** Two instances, and four rooms at 100.50 on each of five nights. */
    private static Hotel open(HotelSolution solution, Schedule schedule, HotelConfig config, Faults faults) {
        World world = new World(setup(solution, schedule).withFaults(faults));
        return new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                .sell(1, 1, FIRST, 5, 4, 10_050)
                .open();
    }

    private static Hotel open(HotelSolution solution, Schedule schedule) {
        return open(solution, schedule, SHORT_HOLDS, Faults.none());
    }

    /** Sends a request that must be held. */
    private static HoldReply.Held held(Hotel hotel, HoldRequest request) {
        HoldReply reply = hotel.answer(hotel.hold(0, request));
        Require.that("hold", reply instanceof HoldReply.Held, "hold must return Held while enough rooms are free.",
                "Enough rooms are free for " + request.reservationId() + ", so hold must return Held, but it returned "
                        + reply + ".");
        return (HoldReply.Held) reply;
    }

    /** Holds one room for two nights, which costs 201.00. */
    private static HoldReply.Held held(Hotel hotel, String id) {
        return held(hotel, Hotel.stay(id, FIRST, 2, 1));
    }

    private static Hotel withHold(HotelSolution solution, Schedule schedule, Faults faults) {
        Hotel hotel = open(solution, schedule, SHORT_HOLDS, faults);
        held(hotel, "r1");
        return hotel;
    }

    /** Injects a fault into the first call whose operation starts with this text. */
    private static Faults once(String operation, Fault fault) {
        return first(1, operation, fault);
    }

    /** Injects a fault into the first few calls whose operation starts with this text. */
    private static Faults first(int count, String operation, Fault fault) {
        int[] callsLeft = {count};
        return call -> call.operation().startsWith(operation) && callsLeft[0]-- > 0 ? fault : Faults.NONE;
    }

    /** Runs a request without faults, and then once for each of its writes, with a crash right after that write. */
    private static void crashAfterEachWrite(
            Schedule schedule, Function<Faults, Hotel> prepare, Function<Hotel, Request<?>> request,
            Consumer<Hotel> check) {
        Hotel withoutCrash = prepare.apply(Faults.none());
        int before = withoutCrash.world().calls().size();
        withoutCrash.answer(request.apply(withoutCrash));
        List<PortCall> writes =
                withoutCrash.world().calls().stream().skip(before).filter(HotelBookingTest::isWrite).toList();
        Fault crash = new Fault.CrashAfter();
        for (PortCall write : writes) {
            try {
                Explorer.tryOne(schedule, () -> {
                    Hotel hotel = prepare.apply(call -> call.number() == write.number() ? crash : Faults.NONE);
                    request.apply(hotel);
                    hotel.runFor(21_000);
                    check.accept(hotel);
                });
            } catch (Violation violation) {
                throw violation.during(Fault.kinds(List.of(crash)), crash.inWords(write));
            }
        }
    }

    /** Stops the ticks, runs a request, and requires that it keeps to its budget of calls to a port. */
    private static void requireCalls(Hotel hotel, String what, String port, int budget, Supplier<Request<?>> request) {
        hotel.tick(false).runFor(2_500);
        int before = hotel.world().calls().size();
        hotel.answer(request.get());
        long calls = hotel.world().calls().stream().skip(before).filter(call -> call.port().equals(port)).count();
        Require.that("cost", calls <= budget, "A request made more calls than the contract allows.",
                what + " may make " + budget + " calls to the port " + port + ", but made " + calls + ".");
    }

    private static boolean isWrite(PortCall call) {
        return Stream.of("create", "capture", "tx commit", "transact", "insert", "put", "replace", "delete")
                .anyMatch(call.operation()::startsWith);
    }

    @Test
    @Check(
            id = "P1",
            title = "15 rooms with 10 % overbooking give a capacity of 16",
            hint = "Use integer arithmetic, and round down.",
            hintFor = "capacity")
    void capacity(HotelSolution solution) {
        Require.equal("capacity", "capacity(15, 1000)", 16, solution.stays().capacity(15, 1_000));
        Require.equal("capacity", "capacity(10, 0)", 10, solution.stays().capacity(10, 0));
        Require.equal("capacity", "capacity(100, 1500)", 115, solution.stays().capacity(100, 1_500));
        Require.equal("capacity", "capacity(1000000, 1000)", 1_100_000, solution.stays().capacity(1_000_000, 1_000));
    }

    @Test
    @Check(
            id = "P2",
            title = "The nights of a two-night stay from 27 February 2026",
            hint = "The night of the check-out date is not part of the stay.",
            hintFor = "nights")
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
            title = "With 7, 5 and 8 rooms left, a stay can be sold five times")
    void roomsLeft(HotelSolution solution) {
        Stays stays = solution.stays();
        List<NightRow> nights =
                List.of(new NightRow(10, 3, 10_000), new NightRow(10, 5, 12_000), new NightRow(10, 2, 9_000));
        Require.equal("rooms", "The number of rooms left over nights with 7, 5 and 8", 5, stays.roomsLeft(nights, 0));
        Require.equal("price", "The price of two rooms", 62_000L, stays.price(nights, 2));
        Require.equal("walks", "The number of guests without a room", 0, stays.overCapacityWalks(nights));
        List<NightRow> overbooked = List.of(new NightRow(10, 11, 10_000), new NightRow(10, 12, 10_000));
        Require.equal("rooms", "roomsLeft() with 12 rooms reserved of 10 + 50 %", 3,
                stays.roomsLeft(overbooked, 5_000));
        Require.equal("rooms", "roomsLeft() with 12 rooms reserved of 10", 0, stays.roomsLeft(overbooked, 0));
        Require.equal("walks", "overCapacityWalks() with 11 and 12 rooms reserved of 10", 2,
                stays.overCapacityWalks(overbooked));
    }

    @Test
    @Check(
            id = "P4",
            title = "The daily job creates the missing nights",
            hint = "Insert the missing nights of [today, today + windowDays), and count them. Do not change nights"
                    + " that already exist.",
            hintFor = "roll")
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
            title = "A hold of three nights")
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
            if (schedule.includes("calls")) {
                requireCalls(hotel, "A hold of three nights", "store", 17, () -> hotel.hold(0, Hotel.stay("r2", FIRST, 3, 1)));
            }
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "Five guests want three rooms at the same time",
            schedules = 8,
            hint = "Reply SoldOut only when the night's whole capacity is reserved. A request that loses a race must"
                    + " retry.",
            hintFor = "hold")
    void fiveGuests(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = hotel(solution, schedule, setup(solution, schedule), 3).open();
            List<Request<HoldReply>> holds = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                holds.add(hotel.hold(i % 2, Hotel.stay("r" + i, FIRST, 2, 1)));
            }
            hotel.runFor(5_000);
            holds.forEach(Hotel::requireNotAborted);
            long held = holds.stream().filter(hold -> hotel.answer(hold) instanceof HoldReply.Held).count();
            Require.equal("hold", "With five guests for three rooms, the number of Held replies", 3L, held);
        });
    }

    @Test
    @Check(id = "P7", title = "An unpaid hold expires, and an idle tick is cheap")
    void expiry(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule, new HotelConfig(0, 30_000, DAY_MILLIS, 30, 10), Faults.none());
            HoldRequest stay = Hotel.stay("r1", FIRST, 2, 2);
            held(hotel, stay);
            hotel.requireCheapTicks(); // takes 24 s
            Require.equal("expiry", "Six seconds before its end, the status of a hold", Status.PENDING_HOLD,
                    hotel.reservation("r1").status());
            hotel.runFor(17_000);
            Require.equal("expiry", "Eleven seconds after its end, the status of a hold", Status.EXPIRED,
                    hotel.reservation("r1").status());
            Require.equal("hold", "hold's reply to a repeated request after the hold has expired",
                    new HoldReply.Already(Status.EXPIRED), hotel.answer(hotel.hold(1, stay)));
            Require.equal("cancel", "cancel's reply for an expired hold", new CancelReply.Refused(Status.EXPIRED),
                    hotel.answer(hotel.cancel(1, "r1")));
            if (schedule.includes("many holds")) {
                Hotel full = open(solution, schedule, new HotelConfig(0, 60_000, DAY_MILLIS, 30, 10), Faults.none());
                for (int i = 0; i < 20; i++) {
                    held(full, Hotel.stay("r" + i, FIRST.plusDays(i % 5), 1, 1));
                }
                full.requireCheapTicks();
            }
        });
    }

    @Test
    @Check(id = "P8", title = "Two guests pay, and another guest's card is declined")
    void payment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = withHold(solution, schedule, Faults.none());
            held(hotel, "r2");
            held(hotel, "r3");
            Require.equal("pay", "pay's reply for a good card", PayReply.CONFIRMED,
                    hotel.answer(hotel.pay(0, "r1", "visa")));
            Require.equal("pay", "When pay returns, the list of calls to the provider", List.of("create", "capture"),
                    hotel.psp().asked().stream().map(SimulatedPsp.Asked::operation).toList());
            Require.equal("pay", "pay's reply for a second reservation with the same card", PayReply.CONFIRMED,
                    hotel.answer(hotel.pay(0, "r2", "visa")));
            Require.equal("pay", "pay's reply for a declined card", PayReply.DECLINED,
                    hotel.answer(hotel.pay(1, "r3", CardBank.DECLINED)));
            Require.equal("pay", "The reply to a repeated pay with another card", PayReply.CONFIRMED,
                    hotel.answer(hotel.pay(1, "r1", "mastercard")));
            Require.equal("pay", "The reply to a repeated pay after the card was declined", PayReply.DECLINED,
                    hotel.answer(hotel.pay(0, "r3", "visa")));
            Require.equal("hold", "hold's reply to a repeated request after the payment",
                    new HoldReply.Already(Status.CONFIRMED),
                    hotel.answer(hotel.hold(1, Hotel.stay("r1", FIRST, 2, 1))));
            hotel.settle();
            if (schedule.includes("calls")) {
                held(hotel, "r4");
                requireCalls(hotel, "A payment", "store", 24, () -> hotel.pay(0, "r4", "visa"));
                requireCalls(hotel, "A repeated pay() for a finished payment", "psp", 0, () -> hotel.pay(1, "r4", "visa"));
                held(hotel, "r5");
                requireCalls(hotel, "A payment", "psp", 2, () -> hotel.pay(0, "r5", "visa"));
            }
        });
    }

    @Test
    @Check(id = "P9", title = "A process crashes after each write of a payment")
    void crash(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            crashAfterEachWrite(
                    schedule,
                    faults -> withHold(solution, schedule, faults),
                    hotel -> hotel.pay(0, "r1", "visa"),
                    hotel -> {
                        hotel.settle(); // the guest does not retry, so tick must finish the payment
                        requireConfirmedIfAuthorized(hotel);
                    });
        });
    }

    private static void requireConfirmedIfAuthorized(Hotel hotel) {
        boolean isAuthorized = !hotel.psp().payments().isEmpty();
        Status status = hotel.reservation("r1").status();
        Require.that("I4", status == (isAuthorized ? Status.CONFIRMED : Status.EXPIRED),
                "A reservation must end as CONFIRMED if its card was authorized, and otherwise as EXPIRED.",
                "The card of r1 was " + (isAuthorized ? "authorized, so it must end as CONFIRMED" : "never authorized,"
                        + " so it must end as EXPIRED") + ", but it is " + status + ".");
    }

    @Test
    @Check(
            id = "P10",
            title = "An offer after six changes")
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
        view.apply(new NightChanged(16, 1, FIRST, 10, 0, 8_000, 1));
        view.apply(new NightChanged(5, 1, FIRST, 10, 0, 8_000, 1));
        Require.equal("search", "After changes to the hotels 16 and 5, the list of hotels with a room", List.of(1L, 2L, 5L, 16L),
                view.hotelsWith(FIRST, FIRST.plusDays(1), 1));
        Require.refused("apply(null)", IllegalArgumentException.class, () -> view.apply(null));
        Require.refused("hotelsWith() for 0 rooms", IllegalArgumentException.class, () -> view.hotelsWith(FIRST, FIRST.plusDays(1), 0));
    }

    @Test
    @Check(
            id = "P11",
            title = "Every capacity question has an answer",
            hint = "The tests of part Q check whether the answers are right.",
            hintFor = "estimate")
    void estimates(HotelSolution solution) {
        Estimates estimates = solution.estimates();
        requirePositive("bookingsPerDay()", estimates.bookingsPerDay());
        requirePositive("bookingsPerSecond()", estimates.bookingsPerSecond());
        requirePositive("inventoryRows()", estimates.inventoryRows());
        requirePositive("nightRowsChangedPerDay()", estimates.nightRowsChangedPerDay());
        requirePositive("readyStaysPerRoomType()", estimates.readyStaysPerRoomType());
        requirePositive("readyStaysPerNight()", estimates.readyStaysPerNight());
        requirePositive("roomsLostBySplitting()", estimates.roomsLostBySplitting());
        requirePositive("probabilityOfAWalk()", estimates.probabilityOfAWalk());
        requirePositive("roomsBlockedByAbandonedHolds()", estimates.roomsBlockedByAbandonedHolds());
    }

    private static void requirePositive(String method, double answer) {
        Require.that("estimate", answer > 0, "A capacity estimate is not a positive number.",
                method + " must return a positive number, but returned " + answer + ".");
    }

    @Test
    @Check(id = "P12", title = "Every night of a stay needs enough rooms, including overbooking")
    void soldOut(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Four rooms and 25 % overbooking give a capacity of 5.
            Hotel hotel = open(solution, schedule, new HotelConfig(2_500, 10_000, DAY_MILLIS, 30, 10), Faults.none());
            LocalDate second = FIRST.plusDays(1);
            held(hotel, Hotel.stay("r1", second, 1, 4));
            Require.equal("sold out", "hold's reply for two rooms when the second of three nights has only one",
                    new HoldReply.SoldOut(second), hotel.answer(hotel.hold(1, Hotel.stay("r2", FIRST, 3, 2))));
            HoldReply last = hotel.answer(hotel.hold(0, Hotel.stay("r3", FIRST, 3, 1)));
            Require.that("sold out", last instanceof HoldReply.Held, "hold must sell the last room of the capacity.",
                    "With a capacity of 5 and 4 rooms reserved, hold must return Held for one room, but returned "
                            + last + ".");
            Require.equal("sold out", "hold's reply for a night whose capacity is sold", new HoldReply.SoldOut(second),
                    hotel.answer(hotel.hold(1, Hotel.stay("r4", second, 1, 1))));
            Require.equal("hold", "hold's reply for a stay whose last night is not on sale",
                    new HoldReply.Rejected(HoldReply.Code.NOT_ON_SALE),
                    hotel.answer(hotel.hold(0, Hotel.stay("r5", FIRST.plusDays(4), 2, 1))));
            if (schedule.includes("several full nights")) {
                Require.equal("sold out", "hold's reply when all three nights have too few rooms",
                        new HoldReply.SoldOut(FIRST), hotel.answer(hotel.hold(0, Hotel.stay("r6", FIRST, 3, 6))));
            }
        });
    }

    @Test
    @Check(id = "P13", title = "A repeated request gets the same hold, on any instance")
    void repeated(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule);
            HoldRequest stay = Hotel.stay("r1", FIRST, 2, 4);
            long before = hotel.now();
            HoldReply.Held first = held(hotel, stay);
            long madeAt = first.expiresAt() - SHORT_HOLDS.holdMillis();
            Require.that("hold", before <= madeAt && madeAt <= hotel.now(), "A hold must last holdMillis.",
                    "With holdMillis = 10000, a hold ends " + (first.expiresAt() - hotel.now())
                            + " ms after its reply.");
            Require.equal("hold", "hold's reply to the same request on another instance", first,
                    hotel.answer(hotel.hold(1, stay)));
            Require.equal("hold", "hold's reply to a different request with the same id",
                    new HoldReply.Rejected(HoldReply.Code.ID_REUSED),
                    hotel.answer(hotel.hold(1, Hotel.stay("r1", FIRST.plusDays(2), 2, 4))));
            Require.equal("status", "status() for a hold", Optional.of(Status.PENDING_HOLD),
                    hotel.answer(hotel.server(1).request("status r1", service -> service.status("r1"))));
            Require.equal("status", "status() for an unknown id", Optional.empty(),
                    hotel.answer(hotel.server(1).request("status r2", service -> service.status("r2"))));
        });
    }

    @Test
    @Check(id = "P14", title = "A request for the last rooms is overtaken by its own retry")
    void overtaken(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int k = 0; k < 4; k++) {
                int[] callsLeft = {-1};
                Faults pause = call -> callsLeft[0]-- == 0 ? new Fault.Pause(300) : Faults.NONE;
                Hotel hotel = open(solution, schedule, SHORT_HOLDS, pause);
                hotel.runFor(100);
                HoldRequest stay = Hotel.stay("r1", FIRST, 1, 4);
                callsLeft[0] = k;
                Request<HoldReply> slow = hotel.hold(0, stay);
                hotel.runFor(100);
                List<HoldReply> replies = List.of(hotel.answer(hotel.hold(1, stay)), hotel.answer(slow));
                Require.that("hold",
                        replies.getFirst() instanceof HoldReply.Held && replies.getFirst().equals(replies.getLast()),
                        "Two copies of one request must get the same Held reply.",
                        "Two copies of one request must get the same Held reply, but hold returned " + replies + ".");
            }
        });
    }

    @Test
    @Check(id = "P15", title = "Rooms are closed while guests hold them")
    void adjust(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule);
            held(hotel, Hotel.stay("r1", FIRST, 1, 3));
            Require.equal("adjust", "The result of adjust to 1 room when 3 are reserved", OptionalInt.of(2),
                    hotel.answer(hotel.server(1).request("adjust", service -> service.adjust(1, 1, FIRST, 1))));
            Require.equal("adjust", "The night after adjust", new NightRow(1, 3, 10_050), hotel.night(FIRST));
            Require.equal("adjust", "hold's reply after adjust has closed the free room", new HoldReply.SoldOut(FIRST),
                    hotel.answer(hotel.hold(0, Hotel.stay("r2", FIRST, 1, 1))));
            Require.equal("adjust", "The result of adjust for a night that is not on sale", OptionalInt.empty(),
                    hotel.answer(hotel.server(1).request("adjust", service -> service.adjust(1, 1, Hotel.TODAY, 1))));
        });
    }

    @Test
    @Check(id = "P16", title = "A canceled hold releases its rooms once")
    void cancelHold(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule);
            HoldRequest stay = Hotel.stay("r1", FIRST, 2, 3);
            HoldRequest waiting = Hotel.stay("r2", FIRST, 2, 2);
            held(hotel, stay);
            Require.equal("sold out", "hold's reply for two rooms when one is left", new HoldReply.SoldOut(FIRST),
                    hotel.answer(hotel.hold(0, waiting)));
            Require.equal("cancel", "cancel's reply for a hold", new CancelReply.Canceled(0),
                    hotel.answer(hotel.cancel(0, "r1")));
            Require.equal("cancel", "The reply to a repeated cancel", new CancelReply.Canceled(0),
                    hotel.answer(hotel.cancel(1, "r1")));
            Require.equal("hold", "hold's reply to a repeated request after the cancellation",
                    new HoldReply.Already(Status.CANCELED), hotel.answer(hotel.hold(1, stay)));
            Require.equal("cancel", "cancel's reply for an unknown id", new CancelReply.NotFound(),
                    hotel.answer(hotel.cancel(0, "r3")));
            held(hotel, waiting);
            hotel.settle();

            // One instance pauses before the second call of cancel, while the other cancels the same hold.
            int[] callsLeft = {-1};
            Fault pause = new Fault.Pause(1_000);
            Hotel racing = withHold(solution, schedule,
                    call -> call.instance().equals("a") && callsLeft[0]-- == 0 ? pause : Faults.NONE).tick(false);
            callsLeft[0] = 1;
            racing.cancel(0, "r1");
            racing.runFor(100);
            racing.cancel(1, "r1");
            racing.runFor(3_000);
            Require.equal("cancel", "After two concurrent cancellations of one hold, the number of rooms reserved", 0,
                    racing.night(FIRST).reserved());
        });
    }

    @Test
    @Check(id = "P17", title = "Two guests cancel while two others hold the same nights", schedules = 3)
    void comeAndGo(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = withHold(solution, schedule, Faults.none());
            held(hotel, "r2");
            List<Request<?>> requests = List.of(
                    hotel.cancel(0, "r1"), hotel.hold(1, Hotel.stay("r3", FIRST, 2, 1)),
                    hotel.cancel(1, "r2"), hotel.hold(0, Hotel.stay("r4", FIRST, 2, 1)));
            hotel.runFor(3_000);
            requests.forEach(Hotel::requireNotAborted);
            requests.forEach(hotel::answer);
            Require.equal("hold", "After two cancellations and two new holds, the number of rooms reserved", 2,
                    hotel.night(FIRST).reserved());
        });
    }

    @Test
    @Check(id = "P18", title = "A process crashes after each write of a hold")
    void crashedHold(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            crashAfterEachWrite(
                    schedule,
                    faults -> open(solution, schedule, SHORT_HOLDS, faults),
                    hotel -> hotel.hold(0, Hotel.stay("r1", FIRST, 2, 1)),
                    Hotel::requireRest);
        });
    }

    @Test
    @Check(
            id = "P19",
            title = "The bank authorizes a card, and then refuses the capture",
            hint = "Authorize with capture = false, and capture separately. If that returns a CANCELED payment, cancel"
                    + " the reservation and release its rooms.",
            hintFor = "pay")
    void refusedCapture(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = withHold(solution, schedule, Faults.none());
            Require.equal("pay", "pay's reply when the bank refuses the capture", PayReply.CANCELED,
                    hotel.answer(hotel.pay(0, "r1", CardBank.REFUSED)));
            Require.equal("pay", "The status after a refused capture", Status.CANCELED,
                    hotel.reservation("r1").status());
            hotel.requireRest();
            if (schedule.includes("repeated")) {
                Require.equal("pay", "The reply to a repeated pay after a refused capture", PayReply.CANCELED,
                        hotel.answer(hotel.pay(1, "r1", "visa")));
                Require.equal("cancel", "cancel's reply after a refused capture", new CancelReply.Canceled(0),
                        hotel.answer(hotel.cancel(1, "r1")));
            }
        });
    }

    @Test
    @Check(id = "P20", title = "A guest pays too late, before the sweeper has run")
    void tooLate(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Calls take no time here, so pay runs exactly at expiresAt.
            World.Setup instant = setup(solution, schedule).withLatency(Latency.NONE);
            Hotel hotel = hotel(solution, schedule, instant, 4).open().tick(false);
            hotel.runFor(held(hotel, "r1").expiresAt() - hotel.now());
            Require.equal("pay", "pay's reply at the end of the hold", PayReply.EXPIRED,
                    hotel.answer(hotel.pay(0, "r1", "visa")));
            Require.equal("pay", "The status after a late payment", Status.EXPIRED, hotel.reservation("r1").status());
            Require.equal("pay", "The number of payments for an expired hold", 0, hotel.psp().payments().size());
            if (schedule.includes("repeated")) {
                Require.equal("pay", "pay's reply for an expired hold", PayReply.EXPIRED, hotel.answer(hotel.pay(1, "r1", "visa")));
            }
        });
    }

    @Test
    @Check(
            id = "P21",
            title = "The sweeper runs while a payment is paused past the end of its hold",
            hint = "Make the reservation PENDING_PAYMENT before you call the provider, so that it can no longer"
                    + " expire.",
            hintFor = "I4")
    void closeCall(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Pause before the second call of pay, and then before the authorization.
            for (boolean isAtProvider : new boolean[] {false, true}) {
                int[] callsLeft = {-1};
                Fault pause = new Fault.Pause(12_000);
                Faults faults = isAtProvider
                        ? once("create", pause)
                        : call -> call.instance().equals("a") && callsLeft[0]-- == 0 ? pause : Faults.NONE;
                Hotel hotel = withHold(solution, schedule, faults);
                hotel.server(0).tickEvery(0);
                hotel.runFor(9_000);
                callsLeft[0] = 1;
                hotel.answer(hotel.pay(0, "r1", "visa"));
                requireConfirmedIfAuthorized(hotel);
                hotel.requireRest();
            }
        });
    }

    @Test
    @Check(
            id = "P22",
            title = "A call to the provider is lost or refused, and tick finishes the payment",
            hint = "An exception from the provider does not mean that the card was declined. Retry with the same key.",
            hintFor = "pay")
    void lostCalls(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Faults faults : List.of(
                    once("create", new Fault.LostReply()),
                    first(2, "create", new Fault.Refused()), // the first retry fails too
                    once("capture", new Fault.LostRequest()))) {
                Hotel hotel = withHold(solution, schedule, faults);
                hotel.pay(0, "r1", "visa");
                hotel.runFor(11_000);
                hotel.settle();
                Require.equal("pay", "After failed provider calls, the final status of a paid reservation",
                        Status.CONFIRMED, hotel.reservation("r1").status());
            }
        });
    }

    @Test
    @Check(id = "P23", title = "A payment is resumed after the provider has forgotten its key")
    void forgottenKey(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = withHold(solution, schedule, once("create", new Fault.LostReply()));
            hotel.pay(0, "r1", "visa");
            hotel.runFor(1_000);
            long outageMillis = DAY_MILLIS + 3_600_000;
            hotel.server(0).downFor(outageMillis);
            hotel.server(1).downFor(outageMillis);
            hotel.runFor(outageMillis + 1_000);
            hotel.settle();
            requireConfirmedIfAuthorized(hotel);
        });
    }

    @Test
    @Check(id = "P24", title = "A guest who cancels in time is refunded, and a late one is not")
    void refund(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // Check-in is in three days, so a free period that ends five days before it is already over.
            for (long freeDays : new long[] {1, 5}) {
                HotelConfig config = new HotelConfig(0, 10_000, freeDays * DAY_MILLIS, 30, 10);
                Hotel hotel = open(solution, schedule, config, Faults.none());
                held(hotel, Hotel.stay("r1", FIRST, 2, 2));
                hotel.answer(hotel.pay(0, "r1", "visa"));
                for (int server = 0; server < 2; server++) {
                    Require.equal("cancel",
                            freeDays == 1 ? "cancel's reply in the free period"
                                    : "cancel's reply after the free period",
                            new CancelReply.Canceled(freeDays == 1 ? 40_200 : 0),
                            hotel.answer(hotel.cancel(server, "r1")));
                }
                held(hotel, "r2");
                hotel.answer(hotel.pay(0, "r2", CardBank.DECLINED));
                Require.equal("cancel", "cancel's reply after the card was declined", new CancelReply.Declined(),
                        hotel.answer(hotel.cancel(1, "r2")));
                hotel.settle();
            }
        });
    }

    @Test
    @Check(id = "P25", title = "A guest cancels once, while a capture or the refund fails")
    void lostRefund(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Faults faults : List.of(
                    once("refund", new Fault.Refused()),
                    once("refund", new Fault.LostReply()),
                    once("capture", new Fault.LostRequest()))) {
                Hotel hotel = withHold(solution, schedule, faults);
                hotel.pay(0, "r1", "visa");
                hotel.runFor(1_000);
                hotel.cancel(1, "r1");
                hotel.runFor(11_000);
                hotel.settle(); // checks that the guest has paid if, and only if, the reservation is confirmed
            }
        });
    }

    @Test
    @Check(
            id = "P26",
            title = "After a lost call, a reply claims no more than was stored",
            hint = "A call that timed out may not have taken effect. Reply from the stored state, or let the"
                    + " exception propagate.",
            hintFor = {"hold", "pay"})
    void honestReplies(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (String operation : List.of("tx commit", "create")) {
                Hotel hotel = open(solution, schedule, SHORT_HOLDS, once(operation, new Fault.LostRequest()));
                FrontDesk desk = new FrontDesk(hotel);
                hotel.answer("hold", hotel.insist(0, server -> desk.hold(server, Hotel.stay("r1", FIRST, 2, 1))));
                hotel.answer("pay", hotel.insist(0, server -> desk.pay(server, "r1", "visa")));
                desk.settle();
            }
        });
    }

    @Test
    @Check(id = "P27", title = "The daily job reads more than one page of room types")
    void manyRoomTypes(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = open(solution, schedule, new HotelConfig(0, 10_000, DAY_MILLIS, 30, 1), Faults.none());
            for (int type = 0; type < 120; type++) {
                hotel.store().seed(Schema.ROOM_TYPES, Schema.roomTypeId(2, type), new RoomTypeRow(9, 7_000));
            }
            Require.equal("roll", "With 120 room types and a window of one night, the result of roll", 120,
                    hotel.answer(hotel.server(0).request("roll", service -> service.roll(Hotel.TODAY))));
            hotel.answer(hotel.server(0).request("roll null", service -> {
                Require.refused("roll(null)", IllegalArgumentException.class, () -> service.roll(null));
                return true;
            }));
        });
    }

    @Test
    @Check(id = "P28", title = "A delayed capture reaches the provider just before the void")
    void captureBeforeVoid(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults lateCapture = once("capture", new Fault.LateEffect(12_000));
            Faults slowVoid = once("cancel", new Fault.Pause(13_000));
            Hotel hotel = withHold(solution, schedule, call -> (call.operation().startsWith("capture") ? lateCapture : slowVoid).at(call));
            hotel.pay(0, "r1", "visa");
            hotel.runFor(1_000);
            hotel.cancel(1, "r1");
            hotel.runFor(15_000);
            hotel.settle(); // checks that a canceled reservation has been refunded
        });
    }
}
