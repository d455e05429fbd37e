package dev.assay.labs.hotel.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Guests who pay when their hold has ended, or while somebody looks for holds that have. */
@Part(id = "C", title = "Expiry")
final class LatePayments {
    private static final LocalDate FIRST = Scenes.day(3);
    private static final long HOLD_MILLIS = 60_000;
    /** From five seconds before the end of a hold: seven after it. */
    private static final long SWEEP_MILLIS = 12_000;
    /** Whoever leaves a payment to another instance for longer than this is not at rest in time. */
    private static final long TAKEN_OVER_MILLIS = 90_000;

    // ------------------------------------------------------------------------------------------------------- C3

    @Test
    @Check(
            id = "C3",
            title = "The sweeper runs at every step of a payment, long after the hold would have expired",
            points = 3,
            hint = "Make the reservation PENDING_PAYMENT before you call the provider. Check its status, and the step"
                    + " of its payment, in the transaction that changes them.",
            hintFor = "I4",
            keeps = "every moment at which a payment and the sweeper can meet; the others meet by chance")
    void sweeperMeetsPayment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (String card : List.of("visa", CardBank.DECLINED)) {
                paySweptAfter(SWEEP_MILLIS, solution, schedule, card);
                sweepMeetingPay(solution, schedule, card);
            }
            // So late that another instance goes on with the payment, while the first one still stands.
            paySweptAfter(TAKEN_OVER_MILLIS, solution, schedule, CardBank.DECLINED);
            paySweptAfter(TAKEN_OVER_MILLIS, solution, schedule, CardBank.REFUSED);
        });
    }

    private static void paySweptAfter(long millis, HotelSolution solution, Schedule schedule, String card) {
        Scenes.everyPause(
                schedule,
                millis + 20_000,
                hotel -> sweepLater(hotel, millis),
                trigger -> held(solution, schedule, trigger),
                stage -> {
                    PayReply reply = stage.hotel().answer(stage.play(hotel -> hotel.pay(0, "r1", card)));
                    finish(stage.hotel(), card, reply);
                });
    }

    private static void sweepMeetingPay(HotelSolution solution, Schedule schedule, String card) {
        Scenes.everyPause(
                schedule,
                Scenes.PAUSE_MILLIS,
                hotel -> hotel.pay(1, "r1", card),
                trigger -> held(solution, schedule, trigger),
                stage -> {
                    Hotel hotel = stage.hotel();
                    hotel.runFor(hotel.reservation("r1").expiresAt() - hotel.now());
                    stage.play(any -> any.server(0).request("tick", service -> {
                        service.tick();
                        return true;
                    }));
                    finish(hotel, card, hotel.answer(hotel.pay(1, "r1", card)));
                });
    }

    private static Hotel held(HotelSolution solution, Schedule schedule, Trigger trigger) {
        Hotel hotel = Scenes.hotel(solution, schedule, trigger, 0, 3).open().tick(false);
        Expiry.held(hotel, 0, "r1", 2, 1);
        hotel.runFor(HOLD_MILLIS - 5_000);
        return hotel;
    }

    /** A tick of b, so long from now. */
    private static Request<?> sweepLater(Hotel hotel, long millis) {
        return hotel.server(1).request("tick", service -> {
            hotel.server(1).instance().time().sleep(millis);
            service.tick();
            return true;
        });
    }

    private static void finish(Hotel hotel, String card, PayReply reply) {
        hotel.tick(true);
        hotel.runFor(5_000);
        Status status = hotel.reservation("r1").status();
        Require.that("I4", status != Status.EXPIRED || hotel.psp().payments().isEmpty(),
                "A reservation expired although the provider had already been asked to authorize its payment.");
        Require.that(
                "I4",
                reply != PayReply.CONFIRMED || status == Status.CONFIRMED,
                "A guest was told CONFIRMED, but the reservation was not confirmed.",
                "A guest was told CONFIRMED; the reservation is " + status + ".");
        Require.that(
                "I4",
                reply != PayReply.EXPIRED || status == Status.EXPIRED,
                "A guest was told EXPIRED, but the reservation had not expired.",
                "A guest was told EXPIRED; the reservation is " + status + ".");
        hotel.settle();
        Status end = hotel.reservation("r1").status();
        Require.that(
                "I4",
                end == Status.EXPIRED || end == (card.equals("visa") ? Status.CONFIRMED : Status.CANCELED),
                "After a payment ran concurrently with a tick, the final status of the reservation did not match what"
                        + " the bank did with the card.",
                "A reservation that was paid for with the card '" + card + "' ends as " + end + ".");
    }

    // ------------------------------------------------------------------------------------------------------- C4

    @Test
    @Check(
            id = "C4",
            title = "A guest pays too late, before the sweeper has run",
            points = 2,
            schedules = 1,
            hint = "A hold ends at expiresAt, whether or not it has been swept. From that millisecond on, pay must"
                    + " expire it and release its rooms.",
            hintFor = "pay")
    void tooLate(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long late : new long[] {-1, 0, 1, 10_000}) {
                Hotel hotel = Scenes.hotel(
                        solution,
                        schedule,
                        Scenes.setup(solution, schedule).withLatency(Latency.NONE),
                        0,
                        3,
                        new CardBank());
                hotel.open().tick(false);
                long end = Expiry.held(hotel, 0, "r1", 2, 2);
                hotel.runFor(end + late - hotel.now());
                PayReply reply = hotel.answer(hotel.pay(1, "r1", "visa"));
                Require.that(
                        "pay",
                        reply == (late < 0 ? PayReply.CONFIRMED : PayReply.EXPIRED),
                        "A payment must succeed until the last millisecond before expiresAt, and be answered EXPIRED"
                                + " from expiresAt on, even if no tick has run. The answer was different.",
                        "At expiresAt + " + late + " ms, pay must return " + (late < 0 ? "CONFIRMED" : "EXPIRED") + ","
                                + " but returned " + reply + ".");
                Require.matches(
                        "pay",
                        "After pay() on a hold that no tick had swept, the status was not CONFIRMED for a payment"
                                + " before expiresAt, or EXPIRED for one at or after it.",
                        "The status after a payment " + late + " ms after the end",
                        late < 0 ? Status.CONFIRMED : Status.EXPIRED,
                        hotel.reservation("r1").status());
                Require.matches(
                        "pay",
                        "After pay() on a hold that no tick had swept, its rooms must stay reserved if the payment"
                                + " came before expiresAt, and be released otherwise. The reserved count differed.",
                        "The number of rooms reserved after a payment " + late + " ms after the end",
                        late < 0 ? 2 : 0,
                        hotel.night(FIRST).reserved());
                Require.matches(
                        "pay",
                        "Near the end of a hold, a repeated pay() did not return the same reply as the first call.",
                        "The answer to a repeated payment near the end of the hold",
                        reply,
                        hotel.answer(hotel.pay(0, "r1", "visa")));
                hotel.tick(true);
                hotel.settle();
                Require.matches(
                        "pay",
                        "pay() must create one payment at the provider before expiresAt, and none at or after it. The"
                                + " number of payments differed.",
                        "The payments made " + late + " ms after the end",
                        late < 0 ? 1 : 0,
                        hotel.psp().payments().size());
            }
            unswept(solution, schedule, false);
            unswept(solution, schedule, true);
        });
        sweptJustBefore(solution);
    }

    /** A tick comes in the last millisecond of a hold. */
    private static void sweptJustBefore(HotelSolution solution) {
        Hotel hotel = Scenes.withoutLatency(solution, Faults.none(), 3).open().tick(false);
        long untilLast = Expiry.held(hotel, 0, "r1", 2, 2) - 1 - hotel.now();
        sweepLater(hotel, untilLast);
        hotel.runFor(untilLast);
        Require.matches(
                "expiry",
                "After a tick() one millisecond before expiresAt, the hold was no longer PENDING_HOLD.",
                "The status of a hold after a tick one millisecond before its end",
                Status.PENDING_HOLD,
                hotel.reservation("r1").status());
    }

    /** A hold has ended and nobody has swept it: its guest asks for it again, or cancels it. */
    private static void unswept(HotelSolution solution, Schedule schedule, boolean cancels) {
        Hotel hotel = Scenes.hotel(solution, schedule, Faults.none(), 0, 3).open().tick(false);
        long end = Expiry.held(hotel, 0, "r1", 2, 2);
        hotel.runFor(end + 1 - hotel.now());
        if (cancels) {
            CancelReply reply = hotel.answer(hotel.cancel(1, "r1"));
            Status status = hotel.reservation("r1").status();
            Require.that(
                    "cancel",
                    reply.equals(new CancelReply.Canceled(0)) && status == Status.CANCELED
                            || reply.equals(new CancelReply.Refused(Status.EXPIRED)) && status == Status.EXPIRED,
                    "Canceling an ended but unswept hold must give Canceled(0) with status CANCELED, or"
                            + " Refused(EXPIRED) with status EXPIRED. It gave neither.",
                    "Canceling a hold that has ended must give Canceled(0) and CANCELED, or Refused(EXPIRED) and"
                            + " EXPIRED. cancel returned " + reply + ", and the reservation is " + status + ".");
            Require.matches(
                    "cancel",
                    "After cancel() of a hold that had ended but was not yet swept, its rooms were not released"
                            + " exactly once.",
                    "The number of rooms reserved after a hold that had ended was canceled",
                    0,
                    hotel.night(FIRST).reserved());
        } else {
            long cents = hotel.reservation("r1").totalCents();
            HoldReply reply = hotel.answer(hotel.hold(1, hotel.reservation("r1").request()));
            Require.that(
                    "hold",
                    reply.equals(new HoldReply.Held(cents, end)) || reply.equals(new HoldReply.Already(Status.EXPIRED)),
                    "A repeated request for an ended but unswept hold must get the original Held, or Already(EXPIRED)."
                            + " It got neither.",
                    "A repeated request for an unswept hold that ended at " + end + " must get the original Held or"
                            + " Already(EXPIRED), but hold returned "
                            + reply + ".");
            Require.matches(
                    "pay",
                    "pay() did not return EXPIRED after the guest had repeated hold() for a hold that had ended. A"
                            + " repeated request must not extend the hold.",
                    "The answer to a guest who asks again for a hold that has ended, and then pays",
                    PayReply.EXPIRED,
                    hotel.answer(hotel.pay(0, "r1", "visa")));
        }
        hotel.tick(true);
        hotel.settle();
    }

    @Test
    @Check(
            id = "C6",
            title = "Each hold ends exactly once in races with two pauses or failures",
            points = 4,
            schedules = 0,
            keeps = "two disturbances at the end of a hold")
    @AlsoRuns(stress = "Races#expiry", schedules = 50, submitted = "booking")
    @AlsoRuns(stress = "Races#rooms", schedules = 90, submitted = "booking")
    void races() {}
}
