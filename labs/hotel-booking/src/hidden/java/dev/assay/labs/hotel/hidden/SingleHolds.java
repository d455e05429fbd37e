package dev.assay.labs.hotel.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.BookingService;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldReply.Code;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.NightRow;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Server;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** One guest alone, and what services are asked that cannot be right. */
@Part(id = "B", title = "Holds under contention")
final class SingleHolds {
    private static final LocalDate FIRST = Scenes.day(3);

    // ------------------------------------------------------------------------------------------------------- B1

    @Test
    @Check(
            id = "B1",
            title = "Holds one at a time: nights, price and expiry",
            points = 2,
            schedules = 8)
    void alone(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("stay");
            Hotel hotel = Scenes.hotel(solution, schedule, Faults.none(), 0, 6);
            hotel.store().seed(Schema.INVENTORY, Schema.nightId(1, 1, FIRST.plusDays(1)), new NightRow(5, 0, 20_001));
            hotel.open().tick(false);
            int nights = 2 + random.nextInt(6);
            int rooms = 1 + random.nextInt(4);
            Server<BookingService> server = hotel.server(0);
            int before = server.instance().calls();
            long began = hotel.now();
            HoldReply reply = hotel.answer(hotel.hold(0, Hotel.stay("r1", FIRST, nights, rooms)));
            int calls = server.instance().calls() - before;
            long price = rooms * (10_050L * (nights - 1) + 20_001);
            Require.that(
                    "hold",
                    reply instanceof HoldReply.Held held && held.totalCents() == price,
                    "A hold over nights with different rates was not answered with Held at the sum of the rates times"
                            + " the number of rooms.",
                    "The hold of " + rooms + " rooms for " + nights + " nights, one of them at 200.01 and the others"
                            + " at 100.50, is answered " + reply + "; they cost " + Hotel.dollars(price) + ".");
            long expiresAt = ((HoldReply.Held) reply).expiresAt();
            Require.that(
                    "hold",
                    expiresAt >= began + 60_000 && expiresAt <= hotel.now() + 60_000,
                    "A hold did not end HotelConfig.holdMillis after it was made.",
                    "With holdMillis = 60000, a hold ends " + (expiresAt - hotel.now()) + " ms after its answer.");
            Require.matches(
                    "hold",
                    "After hold() returned Held, the reservation was not PENDING_HOLD.",
                    "The status of a hold",
                    Status.PENDING_HOLD,
                    hotel.reservation("r1").status());
            for (int i = 0; i < 8; i++) {
                int reserved = hotel.night(FIRST.plusDays(i)).reserved();
                Require.that(
                        "nights",
                        i != nights || reserved == 0,
                        "A hold reserved rooms for the night of its check-out date.",
                        "The check-out day " + FIRST.plusDays(i) + " was reserved.");
                Require.matches(
                        "nights",
                        "After a single hold(), the reserved count was not the requested rooms on each night of the"
                                + " stay and 0 on the other nights.",
                        "The number of rooms reserved on " + FIRST.plusDays(i),
                        i < nights ? rooms : 0,
                        reserved);
            }
            Require.that(
                    "cost",
                    Hotel.isWithinBudget(calls, 3L * nights + 8),
                    "A hold of n nights made more than 3n + 8 store calls, without contention or faults.",
                    "A hold of " + nights + " nights took " + calls + " calls of the store; at most "
                            + (3 * nights + 8) + " are allowed.");
            Require.matches(
                    "hold",
                    "A repeated hold() on another instance did not return the same reply as the first call.",
                    "The answer to the same request again",
                    reply,
                    hotel.answer(hotel.hold(1, Hotel.stay("r1", FIRST, nights, rooms))));
            Require.matches(
                    "hold",
                    "When only a later night of the stay had too few rooms, hold() did not return SoldOut with the"
                            + " first such night.",
                    "The answer to a guest whose first night has just enough rooms and whose second night has too few",
                    new HoldReply.SoldOut(FIRST.plusDays(1)),
                    hotel.answer(hotel.hold(1, Hotel.stay("r2", FIRST, 3, 6 - rooms))));
            HoldReply tooMany = hotel.answer(hotel.hold(1, Hotel.stay("r3", FIRST, 3, 7)));
            boolean namesLaterNight = FIRST.plusDays(1).datesUntil(FIRST.plusDays(3))
                    .anyMatch(night -> new HoldReply.SoldOut(night).equals(tooMany));
            if (!namesLaterNight || Conventions.areEnforced()) {
                Require.matches(
                        "hold",
                        "When every night of the stay had too few rooms, hold() did not return SoldOut with the first"
                                + " night.",
                        "The answer to a guest who wants more rooms than any night of the stay has",
                        new HoldReply.SoldOut(FIRST),
                        tooMany);
            }
            Require.matches(
                    "status",
                    "status() did not return an empty result for an unknown reservation id.",
                    "The status of an unknown reservation",
                    Optional.empty(),
                    hotel.answer(server.request("status", service -> service.status("nobody"))));
            Require.matches(
                    "status",
                    "status() on another instance did not return PENDING_HOLD for a new hold.",
                    "The result of status() for a hold",
                    Optional.of(Status.PENDING_HOLD),
                    hotel.answer(hotel.server(1).request("status", service -> service.status("r1"))));
            requireCheapWhenSoldOut(hotel);
        });
    }

    /** The call limit also applies if the rooms are taken by holds that are overdue, but have not been swept yet. */
    private static void requireCheapWhenSoldOut(Hotel hotel) {
        for (int i = 0; i < 6; i++) {
            hotel.answer(hotel.hold(0, Hotel.stay("overdue" + i, FIRST, 1, 1)));
        }
        hotel.runFor(61_000);
        int before = hotel.server(0).instance().calls();
        hotel.answer(hotel.hold(0, Hotel.stay("late", FIRST, 1, 1)));
        int calls = hotel.server(0).instance().calls() - before;
        Require.that(
                "cost",
                Hotel.isWithinBudget(calls, 3 + 8),
                "A hold of n nights made more than 3n + 8 store calls when overdue holds had all the rooms.",
                "A hold of 1 night made " + calls + " store calls when overdue holds had all the rooms; at most 11 are"
                        + " allowed.");
    }

    @Test
    @Check(id = "B9", title = "Invalid requests, and requests at the limits of the contract", points = 1,
            hint = "Accept every request that HoldRequest allows, including its limits. Read all nights of a long stay, and"
                    + " take holdMillis and maxNights from config().",
            hintFor = "hold")
    void refusals(HotelSolution solution) {
        Schedule schedule = Schedule.of(5);
        HotelConfig config = new HotelConfig(0, 45_000, 86_400_000, 25, 12);
        Hotel hotel = Scenes.hotel(solution, schedule, Scenes.setup(solution, schedule), config, 6, new CardBank())
                .sell(0, 7, Scenes.day(1), 25, HoldRequest.MOST_ROOMS, 10_050)
                .sell(7, 0, FIRST, 1, 1, 10_050)
                .open()
                .tick(false);
        LocalDate out = FIRST.plusDays(1);
        String longest = "x".repeat(HoldRequest.MOST_ID);
        List<HoldRequest> invalid = new ArrayList<>();
        invalid.add(null);
        invalid.add(new HoldRequest(null, "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("", "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest(longest + "x", "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("a b", "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r/1", "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r_1", "g", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r1", null, 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r1", "  ", 1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r1", "g", -1, 1, FIRST, out, 1));
        invalid.add(new HoldRequest("r1", "g", 1, -1, FIRST, out, 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, null, out, 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, null, 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, FIRST, 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, out, FIRST, 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, FIRST.plusDays(26), 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, FIRST.plusDays(32), 1));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, out, 0));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, out, -3));
        invalid.add(new HoldRequest("r1", "g", 1, 1, FIRST, out, HoldRequest.MOST_ROOMS + 1));
        for (HoldRequest request : invalid) {
            Request<HoldReply> asked = hotel.server(0).request("hold " + request, service -> service.hold(request));
            Require.matches(
                    "refusal",
                    "hold() did not return Rejected(INVALID) for a request that breaks one of the rules in"
                            + " HoldRequest.",
                    "The answer to " + request,
                    new HoldReply.Rejected(Code.INVALID),
                    hotel.answer(asked));
        }
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n1", Scenes.day(2), 2, 1));
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n2", Scenes.day(9), 3, 1));
        rejected(hotel, Code.NOT_ON_SALE, new HoldRequest("n3", "g", 2, 1, FIRST, out, 1));
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n4", FIRST, 25, 1));
        largest(hotel);
        firstRoomType(hotel);
        HoldReply most = hotel.answer(hotel.hold(0, Hotel.stay(longest, FIRST, 8, 6)));
        Require.that(
                "hold",
                most instanceof HoldReply.Held,
                "A valid request with an id of the maximum length, for the last rooms of all nights on sale, was"
                        + " refused.",
                "The last six rooms for all eight nights on sale are free; the answer is " + most + ".");
        for (int total : new int[] {-1, 1_000_000_001}) {
            Require.that(
                    "refusal",
                    isRefused(hotel, service -> service.adjust(1, 1, FIRST, total) == null),
                    "adjust accepted a total outside its range. It must throw IllegalArgumentException.",
                    "adjust to " + total + " rooms must be refused with IllegalArgumentException.");
            Require.that(
                    "refusal",
                    isRefused(hotel, service -> service.adjust(3, 1, FIRST, total) == null),
                    "adjust accepted a total outside its range for a night that is not on sale. It must throw"
                            + " IllegalArgumentException in that case too.",
                    "adjust to " + total + " rooms must be refused with IllegalArgumentException, also for a night"
                            + " that is not on sale.");
        }
        Require.that(
                "refusal",
                isRefused(hotel, service -> service.adjust(1, 1, null, 5) == null),
                "adjust accepted a null night. It must throw IllegalArgumentException.");
        Require.that(
                "refusal",
                isRefused(hotel, service -> service.adjust(-1, 1, FIRST, 5) == null),
                "adjust accepted a negative hotel id. It must throw IllegalArgumentException.");
        Require.that(
                "refusal",
                isRefused(hotel, service -> service.adjust(1, -1, FIRST, 5) == null),
                "adjust accepted a negative room type id. It must throw IllegalArgumentException.");
        Require.matches(
                "adjust",
                "adjust() did not return an empty result for a night that is not on sale.",
                "The answer to a change of a night that is not on sale",
                OptionalInt.empty(),
                hotel.answer(hotel.server(0).request("adjust", service -> service.adjust(3, 1, FIRST, 5))));
        for (String id : new String[] {null, "", "r 1", "unknown", longest + "x"}) {
            Require.matches(
                    "refusal",
                    "cancel() did not return NotFound for a reservation id that is null, malformed or unknown.",
                    "The answer to a guest who cancels the id " + id,
                    new CancelReply.NotFound(),
                    hotel.answer(hotel.cancel(0, id)));
        }
        for (String id : new String[] {null, "", "r 1", longest + "x"}) {
            Require.matches(
                    "refusal",
                    "pay() did not return NOT_FOUND for a reservation id that is null or malformed.",
                    "pay's reply for the id " + id,
                    PayReply.NOT_FOUND,
                    hotel.answer(hotel.pay(0, id, "visa")));
        }
        for (String id : List.of("", "r 1", longest + "x")) {
            Require.matches(
                    "status",
                    "status() did not return an empty result for a malformed reservation id.",
                    "The status of '" + id + "', which can be no reservation's id,",
                    Optional.empty(),
                    hotel.answer(hotel.server(0).request("status", service -> service.status(id))));
        }
        for (String card : new String[] {null, "", "  "}) {
            Require.matches(
                    "refusal",
                    "pay() did not return INVALID for a card that is null or blank.",
                    "The answer to a guest who pays with the card '" + card + "'",
                    PayReply.INVALID,
                    hotel.answer(hotel.pay(0, longest, card)));
        }
        Require.matches(
                "refusal",
                "After pay() with a null or blank card, the hold was no longer PENDING_HOLD. An invalid call must"
                        + " change nothing.",
                "The status of a hold after payments with an invalid card",
                Status.PENDING_HOLD,
                hotel.reservation(longest).status());
        statuses(hotel, longest, Status.PENDING_HOLD);
        Require.matches(
                "cancel",
                "cancel() did not return Canceled with a refund of 0 for an unpaid hold.",
                "The answer to a guest who cancels a hold",
                new CancelReply.Canceled(0),
                hotel.answer(hotel.cancel(0, longest)));
        statuses(hotel, longest, Status.CANCELED);
    }

    /** As many rooms for as many nights as can be asked for, in a hotel whose number is not that of the room type. */
    private static void largest(Hotel hotel) {
        LocalDate checkIn = Scenes.day(1);
        HoldRequest request =
                new HoldRequest("Group-1", "g", 0, 7, checkIn, checkIn.plusDays(25), HoldRequest.MOST_ROOMS);
        HoldReply reply = hotel.answer(hotel.hold(0, request));
        Require.that(
                "hold",
                reply instanceof HoldReply.Held,
                "A valid request at the limits of HoldRequest (most rooms, longest stay, lowest hotel id, an id with"
                        + " capitals and a hyphen) was refused although the rooms were free.",
                "All " + request.rooms() + " rooms of room type 7 of hotel 0 are free for 25 nights, the longest stay;"
                        + " the answer to " + request + " is " + reply + ".");
        long left = ((HoldReply.Held) reply).expiresAt() - hotel.now();
        Require.that(
                "hold",
                left > 44_000 && left <= 45_000,
                "A hold did not end HotelConfig.holdMillis after it was made.",
                "With holdMillis = 45000, a hold ends " + left + " ms after its answer.");
        Require.matches(
                "adjust",
                "After all rooms of a sold-out night were closed, adjust() did not return the number of rooms sold"
                        + " above the new capacity.",
                "The result of adjust after all rooms of a sold-out night were closed",
                OptionalInt.of(request.rooms()),
                hotel.answer(hotel.server(0).request("adjust", service -> service.adjust(0, 7, checkIn, 0))));
    }

    /** Room type 0 is sold like any other, and gets as many rooms as a night can have. */
    private static void firstRoomType(Hotel hotel) {
        HoldReply reply = hotel.answer(hotel.hold(0, new HoldRequest("t0", "g", 7, 0, FIRST, FIRST.plusDays(1), 1)));
        Require.that(
                "hold",
                reply instanceof HoldReply.Held,
                "A valid request for the lowest room type id was refused although a room was free.",
                "A room of room type 0 is free, so hold must return Held, but it returned " + reply + ".");
        Require.that(
                "adjust",
                !isRefused(hotel, service -> service.adjust(7, 0, FIRST, 1_000_000_000) == null),
                "adjust threw IllegalArgumentException for the lowest room type id and the highest total, which are"
                        + " both valid.");
    }

    private static void statuses(Hotel hotel, String id, Status status) {
        for (int i = 0; i < 2; i++) {
            Require.matches(
                    "status",
                    "status() did not return the current status on every instance: PENDING_HOLD before cancel(), and"
                            + " CANCELED after it.",
                    "The result of status(), on each instance, before and after a cancellation",
                    Optional.of(status),
                    hotel.answer(hotel.server(i).request("status", service -> service.status(id))));
        }
    }

    private static void rejected(Hotel hotel, Code code, HoldRequest request) {
        Require.matches(
                "refusal",
                "hold() did not return Rejected(NOT_ON_SALE) for a valid request with a night that is not on sale.",
                "The answer to " + request,
                new HoldReply.Rejected(code),
                hotel.answer(hotel.hold(1, request)));
    }

    private static boolean isRefused(Hotel hotel, Predicate<BookingService> call) {
        return hotel.answer(hotel.server(0).request("bad input", service -> {
            try {
                call.test(service);
                return false;
            } catch (IllegalArgumentException refused) {
                return true;
            }
        }));
    }

    @Test
    @Check(
            id = "B10",
            title = "Holds among random requests of any size, one at a time",
            points = 1,
            schedules = 0,
            keeps = "generated settings and arguments")
    @AlsoRuns(stress = "OneAtATime#requests", schedules = 5, submitted = "booking")
    void randomRequests() {}
}
