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
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Client.Conversation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SwitchedFaults;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A store and a payment provider that know nothing of each other, and processes that die between them. */
@Part(id = "D", title = "Payment")
final class Payments {
    private static final LocalDate FIRST = Scenes.day(4);

    /** A hold of one room for two nights. */
    static void held(Hotel hotel, String id) {
        HoldReply reply = hotel.answer(hotel.hold(0, Hotel.stay(id, FIRST, 2, 1)));
        Require.that(
                "hold",
                reply instanceof HoldReply.Held,
                "A valid hold request was refused although enough rooms were free.",
                "Enough rooms are free, so hold must return Held for " + id + ", but it returned " + reply + ".");
    }

    /** What becomes of a reservation that is paid for with a card, if nobody cancels it. */
    static Status becomes(String card) {
        return card.startsWith(CardBank.DECLINED) || card.startsWith(CardBank.REFUSED)
                ? Status.CANCELED
                : Status.CONFIRMED;
    }

    /** Whether a guest can be told so. */
    static boolean fits(String card, PayReply reply) {
        return reply == PayReply.IN_PROGRESS
                || reply == (card.startsWith(CardBank.DECLINED) ? PayReply.DECLINED : PayReply.CONFIRMED)
                || card.startsWith(CardBank.REFUSED) && reply == PayReply.CANCELED;
    }

    // ------------------------------------------------------------------------------------------------------- D1

    @Test
    @Check(
            id = "D1",
            title = "The provider loses requests, loses responses and acts late",
            points = 3,
            schedules = 60)
    void unreliable(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            if (schedule.stream("late").chance(200)) {
                late(solution, schedule);
            }
            RandomStream random = schedule.stream("guests");
            SwitchedFaults weather = Weather.atTheProvider(schedule, 400);
            Hotel hotel = Scenes.hotel(solution, schedule, weather, 0, 6).open();
            Map<String, String> cards = new TreeMap<>();
            Map<String, Conversation<PayReply>> pays = new TreeMap<>();
            for (int i = 0; i < 5; i++) {
                String id = "r" + i;
                String card = random.chance(330) ? CardBank.DECLINED : random.chance(200) ? CardBank.REFUSED : "visa";
                cards.put(id, card);
                held(hotel, id);
                int server = random.nextInt(2);
                pays.put(id, hotel.insist(server, any -> hotel.pay(any, id, card)));
                hotel.runFor(random.nextInt(2_000));
            }
            String canceled = random.chance(500) ? "r0" : "";
            hotel.runFor(500);
            Conversation<PayReply> other = hotel.insist(0, any -> hotel.pay(any, "r4", "another"));
            hotel.runFor(random.nextInt(30_000));
            List<Conversation<CancelReply>> cancels = new ArrayList<>();
            if (!canceled.isEmpty()) {
                cancels.add(hotel.insist(0, any -> hotel.cancel(any, canceled)));
            }
            hotel.runFor(30_000);
            weather.switchOff();
            hotel.settle();
            PayReply toOther = hotel.answer("pay", other);
            Require.that(
                    "pay",
                    fits(cards.get("r4"), toOther),
                    "A guest paid again with another card, and the answer did not match the outcome for the first"
                            + " card.",
                    "A guest whose card is '" + cards.get("r4") + "' asks again with another card and is told "
                            + toOther + ".");
            for (Conversation<CancelReply> cancel : cancels) {
                CancelReply reply = hotel.answer("cancel", cancel);
                Status status = hotel.reservation(canceled).status();
                Require.that(
                        "cancel",
                        reply.equals(new CancelReply.Refused(Status.PENDING_PAYMENT))
                                || reply instanceof CancelReply.Canceled && status == Status.CANCELED
                                || reply instanceof CancelReply.Declined
                                && cards.get(canceled).equals(CardBank.DECLINED),
                        "The answer to a cancellation contradicts the final status of the reservation, after the"
                                + " provider had lost or delayed calls.",
                        "cancel returned " + reply + ", but the reservation ended as " + status + ".");
            }
            cards.forEach((id, card) -> {
                PayReply reply = hotel.answer("pay", pays.get(id));
                Status status = hotel.reservation(id).status();
                Require.that(
                        "pay",
                        fits(card, reply) || id.equals(canceled),
                        "While the provider lost or delayed calls, the answer to a payment did not match what the bank"
                                + " did with the card.",
                        "pay returned " + reply + ", which is not what the bank did with the card '" + card + "'.");
                Require.that(
                        "pay",
                        status == becomes(card) || id.equals(canceled),
                        "After the provider had lost or delayed calls, the final status of a reservation did not match"
                                + " what the bank did with the card.",
                        "With the card '" + card + "', the reservation must end as " + becomes(card) + ", but it is "
                                + status + ".");
                PayReply again = hotel.answer(hotel.pay(1, id, "another"));
                boolean isTrue = again == PayReply.CONFIRMED && status == Status.CONFIRMED
                        || again == PayReply.DECLINED && card.equals(CardBank.DECLINED)
                        || again == PayReply.CANCELED && status == Status.CANCELED && !card.equals(CardBank.DECLINED);
                Require.that(
                        "pay",
                        isTrue,
                        "A guest paid again after the payment had finished, and the answer did not report how it had"
                                + " ended.",
                        "A repeated pay must report how the first payment ended, and DECLINED only for a declined"
                                + " card. The card was '" + card + "' and the reservation is " + status + ", but pay"
                                + " returned " + again + ".");
                if (card.equals(CardBank.DECLINED)) {
                    Require.matches(
                            "cancel",
                            "cancel() did not return Declined for a reservation whose card had been declined.",
                            "The answer to a guest who cancels after the card was declined",
                            new CancelReply.Declined(),
                            hotel.answer(hotel.cancel(0, id)));
                }
            });
            hotel.settle();
        });
        outage(solution);
    }

    /**
     * The provider refuses every call for a minute. Guests pay once, each a round time before the end of the hold: when
     * somebody has to go on with the payment may be the very moment at which the hold would have ended.
     */
    private static void outage(HotelSolution solution) {
        int guests = 12;
        boolean[] isOut = {true};
        Faults faults = call -> isOut[0] && call.port().equals("psp") ? new Fault.Refused() : Faults.NONE;
        Hotel hotel = Scenes.withoutLatency(solution, faults, guests).open().tick(false);
        for (int i = 0; i < guests; i++) {
            held(hotel, "r" + i);
        }
        for (int i = 0; i < guests; i++) {
            hotel.pay(i % 2, "r" + i, "visa");
            hotel.runFor(5_000);
        }
        isOut[0] = false;
        hotel.tick(true).settle();
        hotel.reservations().forEach(row -> Require.matches(
                "pay",
                "After an outage of the provider had ended, tick() did not bring a reservation that was paid for"
                        + " during the outage to CONFIRMED.",
                "The final status of a reservation that was paid for while the provider refused every call",
                Status.CONFIRMED,
                row.status()));
    }

    /** The request to authorize arrives long after it was made, and after whoever has asked again. */
    private static void late(HotelSolution solution, Schedule schedule) {
        long late = schedule.stream("late").nextLong(30_000, 110_000);
        boolean[] hasBegun = new boolean[1];
        Faults faults = call -> {
            boolean isFirst = !hasBegun[0] && call.port().equals("psp") && call.operation().startsWith("create");
            hasBegun[0] |= isFirst;
            return isFirst ? new Fault.LateEffect(late) : Faults.NONE;
        };
        Hotel hotel = Scenes.hotel(solution, schedule, faults, 0, 3).open();
        held(hotel, "r1");
        hotel.pay(0, "r1", "visa");
        hotel.runFor(5_000);
        HoldReply again = hotel.answer(hotel.hold(1, Hotel.stay("r1", FIRST, 2, 1)));
        Require.that(
                "hold",
                again instanceof HoldReply.Already,
                "A repeated hold request for a reservation that was being paid for was not answered with Already.",
                "A repeated hold for a reservation that is being paid for must return Already, but returned " + again
                        + ".");
        hotel.runFor(late);
        hotel.settle();
        Require.matches(
                "pay",
                "A reservation did not end as CONFIRMED although its card was good and its first authorization only"
                        + " arrived late.",
                "The status of a reservation whose first authorization arrived late",
                Status.CONFIRMED,
                hotel.reservation("r1").status());
    }

    // ------------------------------------------------------------------------------------------------------- D4

    @Test
    @Check(
            id = "D4",
            title = "The bank authorizes, and then refuses to capture",
            points = 1,
            schedules = 2,
            keeps = "a capture that is refused for good, without any other trouble")
    void refusedCapture(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Hotel hotel = Scenes.hotel(solution, schedule, Faults.none(), 0, 3).open();
            held(hotel, "r1");
            held(hotel, "r2");
            PayReply reply = hotel.answer(hotel.pay(0, "r1", CardBank.REFUSED));
            Require.that(
                    "pay",
                    reply == PayReply.CANCELED,
                    "The bank refused the capture, but pay did not return CANCELED.",
                    "The bank refused the capture, so pay must return CANCELED, but it returned " + reply + ".");
            Require.matches(
                    "pay",
                    "pay() did not return CONFIRMED for a guest who paid for a hold in time with a good card.",
                    "The answer to a good card",
                    PayReply.CONFIRMED,
                    hotel.answer(hotel.pay(1, "r2", "visa")));
            hotel.settle();
            Status status = hotel.reservation("r1").status();
            Require.that(
                    "pay",
                    status == Status.CANCELED,
                    "The bank refused to capture, and the reservation was not canceled.",
                    "Capture was refused but the reservation stays " + status + ".");
            Require.matches(
                    "I1",
                    "After the bank had refused one of two guests' captures, the reserved count of a night was not"
                            + " just the rooms of the other guest.",
                    "The number of rooms reserved when one of two guests could not pay",
                    1,
                    hotel.night(FIRST).reserved());
            Require.matches(
                    "cancel",
                    "After the bank had refused the capture, cancel() did not return Canceled with a refund of 0.",
                    "The answer to a guest who cancels after the bank refused",
                    new CancelReply.Canceled(0),
                    hotel.answer(hotel.cancel(0, "r1")));
            Require.matches(
                    "pay",
                    "After the bank had refused the capture, a repeated pay() did not return CANCELED.",
                    "The answer to a guest who pays again after the bank refused",
                    PayReply.CANCELED,
                    hotel.answer(hotel.pay(0, "r1", "visa")));
            hotel.settle();
            requireManual(hotel);
            Require.matches(
                    "pay",
                    "pay() did not return NOT_FOUND for an unknown reservation id.",
                    "pay's reply for an unknown id",
                    PayReply.NOT_FOUND,
                    hotel.answer(hotel.pay(0, "r3", "visa")));
        });
    }

    /** Authorized and captured are two steps: nobody pays before his reservation is confirmed. */
    private static void requireManual(Hotel hotel) {
        long captures = hotel.psp().asked().stream().filter(asked -> asked.operation().equals("capture")).count();
        Require.that(
                "pay",
                captures >= 2,
                "Authorization and capture must be two separate calls, but an authorized payment got no capture call.",
                "Two cards were authorized, and the provider was asked " + captures + " times to capture.");
    }

    @Test
    @Check(
            id = "D9",
            title = "Payments and cancellations in random crowds",
            points = 2,
            schedules = 0,
            keeps = "payments among all other kinds of request")
    @AlsoRuns(stress = "OneAtATime#requests", schedules = 5, submitted = "booking")
    @AlsoRuns(stress = "Crowds#rush", schedules = 4, submitted = "booking")
    @AlsoRuns(stress = "Crowds#faults", schedules = 12, submitted = "booking")
    void crowds() {}
}
