package dev.assay.labs.hotel.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.kit.port.PspPayment;
import dev.assay.kit.port.PspStatus;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.ReservationRow;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.labs.hotel.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Requests one after another, without faults or latency, so that costs and deadlines can be checked exactly. */
@Part(id = Part.STRESS, title = "Stress")
final class OneAtATime {
    private static final int STEPS = 70;
    private static final int ROOMS = 40;

    @Test
    @Check(id = "X4", title = "Random requests, one at a time", schedules = 4)
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "adjust", "status", "refusal"})
    @GradedIn(part = "C", rules = "expiry")
    @GradedIn(
            part = "D",
            rules = {"pay", "cancel", "I4", "I5"},
            others = true)
    void requests(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomChain chain =
                    new RandomChain(solution, RandomChain.setup(solution, schedule), new CardBank(), 43, ROOMS, true);
            chain.hotel.tick(false).runFor(2_001);
            invalid(chain, schedule.stream("invalid"));
            for (int step = 0; step < STEPS; step++) {
                if (schedule.choose(8, "step", step) > 0) {
                    // Each guest is active for a few steps, so that requests about one reservation follow closely.
                    RandomStream random = schedule.stream("step", step);
                    int guest = random.chance(750) ? step / 5 : random.nextInt(step / 5 + 1);
                    step(chain, random, chain.stay(schedule.stream("guest", guest), guest, HoldRequest.MOST_ROOMS));
                }
            }
            chain.hotel.tick(true);
            chain.finish();
        });
    }

    private static void step(RandomChain chain, RandomStream random, HoldRequest stay) {
        Hotel hotel = chain.hotel;
        String id = stay.reservationId();
        ReservationRow row = chain.desk.reservation(id);
        int server = random.nextInt(2);
        if (row != null && random.chance(150)) {
            chain.desk.raiseRate(row);
        }
        if (row != null && random.chance(200)) {
            approachDeadline(hotel, random, row);
        }
        switch (row == null && random.chance(800) ? 0 : random.nextInt(14)) {
            case 0, 1 -> WorkloadPart.run("B", () -> WorkloadPart.run("2", () -> hold(chain, server, stay)));
            case 2, 3, 4, 5 -> pay(chain, server, id, RandomChain.card(random));
            case 6, 7, 8 -> hotel.answer(chain.desk.cancel(server, id));
            case 9 ->
                WorkloadPart.run("B", () -> hotel.answer(chain.desk.hold(server, RandomChain.namesake(random, stay))));
            case 10, 11 ->
                WorkloadPart.run(
                        "B", () -> WorkloadPart.run("3", () -> hotel.answer(chain.adjust(random, server, ROOMS))));
            case 12 -> WorkloadPart.run("C", () -> hotel.answer(RandomChain.tick(hotel, server)));
            default ->
                WorkloadPart.run(
                        "A", () -> chain.rollAlone(server, Hotel.TODAY.plusDays(Draw.oneOf(random, 0, 1, 38, 50))));
        }
        WorkloadPart.run("B", () -> hotel.answer(chain.desk.status(random.nextInt(2), id)));
        hotel.runFor(0);
    }

    /** Goes to within a millisecond of the end of a hold, or of the end of free cancellation. */
    private static void approachDeadline(Hotel hotel, RandomStream random, ReservationRow row) {
        long checkIn =
                row.request().checkIn().atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        long deadline = row.status() == Status.PENDING_HOLD
                ? row.expiresAt()
                : checkIn - hotel.config().freeCancelMillis();
        hotel.runFor(Math.max(0, deadline + random.nextInt(3) - 1 - hotel.now()));
    }

    private static void hold(RandomChain chain, int server, HoldRequest stay) {
        int before = chain.hotel.world().calls().size();
        chain.hotel.answer(chain.desk.hold(server, stay));
        long nights = ChronoUnit.DAYS.between(stay.checkIn(), stay.checkOut());
        requireCost(chain.hotel, before, "store", 3 * nights + 8, "A hold of " + nights + " nights");
    }

    private static void pay(RandomChain chain, int server, String id, String card) {
        Hotel hotel = chain.hotel;
        ReservationRow row = chain.desk.reservation(id);
        boolean begins = row != null && row.status() == Status.PENDING_HOLD && hotel.now() < row.expiresAt();
        int before = hotel.world().calls().size();
        PayReply reply = hotel.answer(chain.desk.pay(server, id, card));
        Require.about(id)
                .that(
                        "pay",
                        reply != PayReply.IN_PROGRESS,
                        "A payment was answered IN_PROGRESS although every call was answered at once.");
        if (begins) {
            PayReply expected = switch (card) {
                case CardBank.DECLINED -> PayReply.DECLINED;
                case CardBank.REFUSED -> PayReply.CANCELED;
                default -> PayReply.CONFIRMED;
            };
            Require.about(id)
                    .matches(
                            "pay",
                            "For a payment in time, pay() did not return what the bank decided: CONFIRMED for a good card,"
                                    + " DECLINED for a declined one, or CANCELED if the capture was refused.",
                            "The answer to paying for " + id + " in time with the card '" + card + "'",
                            expected,
                            reply);
        }
        if (begins && reply == PayReply.CONFIRMED) {
            requireCost(hotel, before, "store", 24, "A payment");
            requireCost(hotel, before, "psp", 2, "A payment");
            Require.about(id)
                    .matches(
                            "pay",
                            "Without faults, pay() returned CONFIRMED before the provider had exactly one payment for the"
                                    + " reservation, in the status CAPTURED.",
                            "The status of the payment at the provider when pay returns",
                            List.of(PspStatus.CAPTURED),
                            hotel.psp().payments(id).stream()
                                    .map(PspPayment::status)
                                    .toList());
        }
    }

    private static void requireCost(Hotel hotel, int before, String port, long limit, String what) {
        long calls = hotel.world().calls().stream()
                .skip(before)
                .filter(call -> call.port().equals(port))
                .count();
        Require.that(
                "cost",
                Hotel.isWithinBudget(calls, limit),
                "A request made more calls than the contract allows.",
                what + " made " + calls + " calls to the port " + port + ", but the limit is " + limit + ".");
    }

    private static void invalid(RandomChain chain, RandomStream random) {
        Hotel hotel = chain.hotel;
        HoldRequest stay = chain.stay(random, STEPS, 1);
        LocalDate in = stay.checkIn();
        LocalDate out = stay.checkOut();
        List<HoldRequest> requests = new ArrayList<>();
        requests.add(null);
        for (String id : Arrays.asList(
                null,
                "",
                "x".repeat(HoldRequest.MOST_ID + 1),
                "x".repeat(300),
                "r" + Draw.text(random, " /.:|", 1),
                "r_1")) {
            requests.add(new HoldRequest(id, "g", 1, 1, in, out, 1));
            Require.matches(
                    "refusal",
                    "pay() did not return NOT_FOUND for a reservation id that is null or malformed.",
                    "pay(" + id + ")",
                    PayReply.NOT_FOUND,
                    hotel.answer(hotel.pay(0, id, "visa")));
            Require.matches(
                    "refusal",
                    "cancel() did not return NotFound for a reservation id that is null, malformed or unknown.",
                    "cancel(" + id + ")",
                    new CancelReply.NotFound(),
                    hotel.answer(hotel.cancel(0, id)));
            if (id != null) {
                WorkloadPart.run("B", () -> hotel.answer(chain.desk.status(0, id)));
            }
        }
        WorkloadPart.run("B", () -> WorkloadPart.run("2", () -> hotel.answer(chain.desk.hold(0, stay))));
        for (String blank : Arrays.asList(null, "", " \t")) {
            requests.add(new HoldRequest("bad", blank, 1, 1, in, out, 1));
            Require.matches(
                    "refusal",
                    "pay() did not return INVALID for a card that is null or blank.",
                    "The answer to a payment with a null or blank card",
                    PayReply.INVALID,
                    hotel.answer(hotel.pay(0, stay.reservationId(), blank)));
        }
        long negative = -Draw.scaled(random, 1, Long.MAX_VALUE);
        requests.add(new HoldRequest("bad", "g", negative, 1, in, out, 1));
        requests.add(new HoldRequest("bad", "g", 1, negative, in, out, 1));
        for (int rooms : new int[] {0, Calculations.outside(random, HoldRequest.MOST_ROOMS)}) {
            requests.add(new HoldRequest("bad", "g", 1, 1, in, out, rooms));
        }
        for (int excess : new int[] {1, 1 + random.nextInt(60)}) {
            requests.add(new HoldRequest(
                    "bad", "g", 1, 1, in, in.plusDays(hotel.config().maxNights() + (long) excess), 1));
        }
        Calculations.invalidDates(random, (from, to) -> requests.add(new HoldRequest("bad", "g", 1, 1, from, to, 1)));
        WorkloadPart.run("B", () -> requireRefused(hotel, random, stay, negative, requests));
    }

    private static void requireRefused(
            Hotel hotel, RandomStream random, HoldRequest stay, long negative, List<HoldRequest> requests) {
        LocalDate in = stay.checkIn();
        for (HoldRequest request : requests) {
            Require.matches(
                    "refusal",
                    "hold() did not return Rejected(INVALID) for a request that breaks one of the rules in"
                            + " HoldRequest.",
                    "With at most " + hotel.config().maxNights() + " nights, the answer to " + request,
                    new HoldReply.Rejected(HoldReply.Code.INVALID),
                    hotel.answer(hotel.server(0).request("hold", service -> service.hold(request))));
        }
        int total = Calculations.outside(random, 1_000_000_000);
        hotel.answer(hotel.server(0).request("invalid arguments", service -> {
            for (LocalDate night : List.of(in, in.minusYears(1))) {
                Calculations.refused(
                        "adjust of " + night + " to " + total,
                        () -> service.adjust(stay.hotelId(), stay.roomTypeId(), night, total));
            }
            Calculations.refused("adjust of the hotel " + negative, () -> service.adjust(negative, 1, in, 1));
            Calculations.refused("adjust of the room type " + negative, () -> service.adjust(1, negative, in, 1));
            Calculations.refused("adjust of a null night", () -> service.adjust(1, 1, null, 1));
            Calculations.refused("roll(null)", () -> service.roll(null));
            return true;
        }));
    }

    @Test
    @Check(id = "X14", title = "Requests that are repeated after a change on another instance", schedules = 2)
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(part = "B", others = true)
    void repeats(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(RandomChain.setup(solution, schedule));
            HotelConfig config = new HotelConfig(0, 900_000, 0, 30, 3);
            Hotel hotel = new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                    .open()
                    .tick(false);
            FrontDesk desk = new FrontDesk(hotel);
            for (int step = 0; step < 24; step++) {
                RandomStream random = schedule.stream("step", step);
                // New room types sort before the old ones, and the window moves on.
                int type = 3 - step / 8;
                LocalDate today = Hotel.TODAY.plusDays(step / 12);
                if (step % 8 == 0) {
                    hotel.store().seed(Schema.ROOM_TYPES, Schema.roomTypeId(1, type), new RoomTypeRow(1, 100L * type));
                }
                LocalDate night = today.plusDays(1L + random.nextInt(2));
                HoldRequest stay = new HoldRequest("r" + step, "Guest", 1, type, night, today.plusDays(3), 1);
                String earlier = "r" + (step - random.nextInt(3));
                int server = random.nextInt(2);
                int total = random.nextInt(3);
                Supplier<Request<?>> request = switch (random.nextInt(6)) {
                    case 0 -> () -> desk.status(server, earlier);
                    case 1 -> () -> desk.adjust(server, 1, type, night, total);
                    default -> () -> desk.hold(server, stay);
                };
                Object before = hotel.answer(request.get());
                switch (step % 4 == 0 ? 0 : 1 + random.nextInt(3)) {
                    case 0 -> WorkloadPart.run("A", () -> hotel.answer(desk.roll(1 - server, today)));
                    case 1 -> hotel.answer(desk.adjust(1 - server, 1, type, night, random.nextInt(4)));
                    case 2 -> hotel.answer(desk.cancel(1 - server, earlier));
                    default -> hotel.answer(desk.hold(1 - server, stay));
                }
                Situation.STALE_ANSWER.reachedIf(!hotel.answer(request.get()).equals(before));
            }
            hotel.runFor(0);
        });
    }

    @Test
    @Check(id = "X5", title = "Many room types and many reservations")
    void many(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("sizes");
            int holds = random.chance(100) ? 700 : 20 + random.nextInt(100);
            HotelConfig config = new HotelConfig(0, 60_000, 0, 30, 2);
            World world = new World(RandomChain.setup(solution, schedule));
            Hotel hotel = new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                    .sell(1, 1, Hotel.TODAY.plusDays(9), 1, holds, 100)
                    .open();
            FrontDesk desk = new FrontDesk(hotel);
            int types = 0;
            for (int more : new int[] {0, Draw.oneOf(random, 100, 101 + random.nextInt(160)), 1}) {
                for (int end = types + more; types < end; types++) {
                    hotel.store()
                            .seed(
                                    Schema.ROOM_TYPES,
                                    Schema.roomTypeId(types / 4, types % 4),
                                    new RoomTypeRow(types % 3, 100));
                }
                hotel.answer(desk.roll(0, Hotel.TODAY));
            }
            for (int i = 0; i < holds; i++) {
                hotel.answer(desk.hold(i % 2, Hotel.stay("r" + i, Hotel.TODAY.plusDays(9), 1, 1)));
                if (i < 15) {
                    hotel.answer(desk.pay(i % 2, "r" + i, "visa"));
                }
            }
            long end = hotel.now() + config.holdMillis();
            hotel.runFor(1_000);
            hotel.requireCheapTicks();
            hotel.runFor(end + 10_001 - hotel.now());
            hotel.requireRest();
        });
    }
}
