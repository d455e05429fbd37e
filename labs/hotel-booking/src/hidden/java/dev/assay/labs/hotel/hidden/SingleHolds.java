package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Expect;
import dev.assay.exam.Part;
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
            title = "Holds one at a time: nights, price, expiry, and invalid requests",
            points = 3,
            schedules = 12,
            hint = "Every night of the stay and not the day of check-out. The first night without enough rooms is"
                    + " named. A request that cannot be right is rejected before anything is read.")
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
            Expect.that(
                    "hold",
                    reply instanceof HoldReply.Held held && held.totalCents() == price,
                    "The hold of " + rooms
                            + " rooms for " + nights
                            + " nights, one of them at 200.01 and the others at 100.50, is answered " + reply
                            + "; they cost "
                            + Hotel.dollars(price) + ".");
            long expiresAt = ((HoldReply.Held) reply).expiresAt();
            Expect.that(
                    "hold",
                    expiresAt >= began + 60_000 && expiresAt <= hotel.now() + 60_000,
                    "A hold of 60 s ends " + (expiresAt - hotel.now()) + " ms after its answer.");
            Expect.equal(
                    "hold",
                    "The status of a hold",
                    Status.PENDING_HOLD,
                    hotel.reservation("r1").status());
            for (int i = 0; i < 8; i++) {
                int reserved = hotel.night(FIRST.plusDays(i)).reserved();
                Expect.that(
                        "nights",
                        i != nights || reserved == 0,
                        "The check-out day " + FIRST.plusDays(i) + " was reserved.");
                Expect.equal("nights", "The rooms reserved on " + FIRST.plusDays(i), i < nights ? rooms : 0, reserved);
            }
            Expect.that(
                    "cost",
                    calls <= 3 * nights + 8,
                    "A hold of " + nights + " nights took " + calls + " calls of the store; at most " + (3 * nights + 8)
                            + " are allowed.");
            Expect.equal(
                    "hold",
                    "The answer to the same request again",
                    reply,
                    hotel.answer(hotel.hold(1, Hotel.stay("r1", FIRST, nights, rooms))));
            Expect.equal(
                    "hold",
                    "The answer to another guest, for whom the first night has just enough rooms and the second one"
                            + " too few",
                    new HoldReply.SoldOut(FIRST.plusDays(1)),
                    hotel.answer(hotel.hold(1, Hotel.stay("r2", FIRST, 3, 6 - rooms))));
            Expect.equal(
                    "hold",
                    "The answer to another guest, who wants more rooms than each of his nights has",
                    new HoldReply.SoldOut(FIRST),
                    hotel.answer(hotel.hold(1, Hotel.stay("r3", FIRST, 3, 7))));
            Expect.equal(
                    "status",
                    "The status of an unknown reservation",
                    Optional.empty(),
                    hotel.answer(server.request("status", service -> service.status("nobody"))));
            Expect.equal(
                    "status",
                    "The status of a hold, when asked",
                    Optional.of(Status.PENDING_HOLD),
                    hotel.answer(hotel.server(1).request("status", service -> service.status("r1"))));
        });
        refusals(solution);
    }

    private static void refusals(HotelSolution solution) {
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
            Expect.equal(
                    "refusal", "The answer to " + request, new HoldReply.Rejected(Code.INVALID), hotel.answer(asked));
        }
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n1", Scenes.day(2), 2, 1));
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n2", Scenes.day(9), 3, 1));
        rejected(hotel, Code.NOT_ON_SALE, new HoldRequest("n3", "g", 2, 1, FIRST, out, 1));
        rejected(hotel, Code.NOT_ON_SALE, Hotel.stay("n4", FIRST, 25, 1));
        largest(hotel);
        firstRoomType(hotel);
        HoldReply most = hotel.answer(hotel.hold(0, Hotel.stay(longest, FIRST, 8, 6)));
        Expect.that("hold", most instanceof HoldReply.Held,
                "The last six rooms for all eight nights on sale are free; the answer is " + most + ".");
        for (int total : new int[] {-1, 1_000_000_001}) {
            Expect.that("refusal", isRefused(hotel, service -> service.adjust(1, 1, FIRST, total) == null),
                    "adjust to " + total + " rooms must be refused with IllegalArgumentException.");
            Expect.that("refusal", isRefused(hotel, service -> service.adjust(3, 1, FIRST, total) == null),
                    "adjust to " + total + " rooms must be refused with IllegalArgumentException, also for a night"
                            + " that is not on sale.");
        }
        Expect.that("refusal", isRefused(hotel, service -> service.adjust(1, 1, null, 5) == null),
                "adjust of the night null must be refused with IllegalArgumentException.");
        Expect.that("refusal", isRefused(hotel, service -> service.adjust(-1, 1, FIRST, 5) == null),
                "adjust of the hotel -1 must be refused with IllegalArgumentException.");
        Expect.that("refusal", isRefused(hotel, service -> service.adjust(1, -1, FIRST, 5) == null),
                "adjust of the room type -1 must be refused with IllegalArgumentException.");
        Expect.equal("adjust", "The answer to a change of a night that is not on sale", OptionalInt.empty(),
                hotel.answer(hotel.server(0).request("adjust", service -> service.adjust(3, 1, FIRST, 5))));
        for (String id : new String[] {null, "", "r 1", "unknown", longest + "x"}) {
            Expect.equal(
                    "refusal",
                    "The answer to who pays for the id " + id,
                    PayReply.NOT_FOUND,
                    hotel.answer(hotel.pay(0, id, "visa")));
            Expect.equal("refusal", "The answer to who cancels the id " + id, new CancelReply.NotFound(),
                    hotel.answer(hotel.cancel(0, id)));
        }
        for (String id : List.of("", "r 1", longest + "x")) {
            Expect.equal("status", "The status of '" + id + "', which can be no reservation's id,", Optional.empty(),
                    hotel.answer(hotel.server(0).request("status", service -> service.status(id))));
        }
        for (String card : new String[] {null, "", "  "}) {
            Expect.equal("refusal", "The answer to who pays with the card '" + card + "'", PayReply.INVALID,
                    hotel.answer(hotel.pay(0, longest, card)));
        }
        Expect.equal(
                "refusal",
                "The status after payments that were none",
                Status.PENDING_HOLD,
                hotel.reservation(longest).status());
        statuses(hotel, longest, Status.PENDING_HOLD);
        Expect.equal("cancel", "The answer to who cancels a hold", new CancelReply.Canceled(0),
                hotel.answer(hotel.cancel(0, longest)));
        statuses(hotel, longest, Status.CANCELED);
    }

    /** As many rooms for as many nights as can be asked for, in a hotel whose number is not that of the room type. */
    private static void largest(Hotel hotel) {
        LocalDate checkIn = Scenes.day(1);
        HoldRequest request =
                new HoldRequest("Group-1", "g", 0, 7, checkIn, checkIn.plusDays(25), HoldRequest.MOST_ROOMS);
        HoldReply reply = hotel.answer(hotel.hold(0, request));
        Expect.that("hold", reply instanceof HoldReply.Held, "All " + request.rooms() + " rooms of room type 7 of hotel"
                + " 0 are free for 25 nights, the longest stay; the answer to " + request + " is " + reply + ".");
        long left = ((HoldReply.Held) reply).expiresAt() - hotel.now();
        Expect.that("hold", left > 44_000 && left <= 45_000,
                "A hold of 45 s ends " + left + " ms after its answer.");
        Expect.equal("adjust", "After all rooms of a night were closed, those that are sold above the capacity",
                OptionalInt.of(request.rooms()),
                hotel.answer(hotel.server(0).request("adjust", service -> service.adjust(0, 7, checkIn, 0))));
    }

    /** Room type 0 is sold like any other, and gets as many rooms as a night can have. */
    private static void firstRoomType(Hotel hotel) {
        HoldReply reply = hotel.answer(hotel.hold(0, new HoldRequest("t0", "g", 7, 0, FIRST, FIRST.plusDays(1), 1)));
        Expect.that("hold", reply instanceof HoldReply.Held,
                "A room of room type 0 is free, and the guest is told " + reply + ".");
        Expect.that("adjust", !isRefused(hotel, service -> service.adjust(7, 0, FIRST, 1_000_000_000) == null),
                "adjust of room type 0 to 1,000,000,000 rooms is refused; both numbers are in their ranges.");
    }

    private static void statuses(Hotel hotel, String id, Status status) {
        for (int i = 0; i < 2; i++) {
            Expect.equal("status", "The status of a reservation, when asked", Optional.of(status),
                    hotel.answer(hotel.server(i).request("status", service -> service.status(id))));
        }
    }

    private static void rejected(Hotel hotel, Code code, HoldRequest request) {
        Expect.equal(
                "refusal",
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
}
