package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.CancelReply;
import dev.assay.labs.hotel.HoldReply;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.PayReply;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Client.Conversation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SwitchedFaults;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Guests who cancel while their money moves, and a database that fails. */
@Part(id = "D", title = "Payment")
final class Cancellations {
    private static final LocalDate FIRST = Scenes.day(4);
    private static final long PRICE = 20_100;
    private static final long LATE_CAPTURE_MILLIS = 40_000;

    /** Captures of the instance that is called so. */
    private static final BiPredicate<Trigger, PortCall> LOST_CAPTURE =
            (trigger, call) -> call.instance().equals("lost") && call.operation().startsWith("capture");

    /** What b asks of the provider while a pays, but for questions. */
    private static final BiPredicate<Trigger, PortCall> LOST_VOID =
            (trigger, call) -> trigger.isArmed() && call.instance().equals("b") && !call.operation().startsWith("find");

    // ------------------------------------------------------------------------------------------------------- D5

    @Test
    @Check(
            id = "D5",
            title = "The guest cancels at any step of the payment",
            points = 3)
    void cancelMeetsPayment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            canceledBy(1, schedule, trigger -> opened(solution, schedule, trigger, LOST_CAPTURE), stage ->
                    canceled(stage.hotel(), stage.play(hotel -> hotel.pay(0, "r1", "visa"))));
            // The same, and what the provider is asked for the guest who cancels is lost: somebody has to ask again.
            canceledBy(1, schedule, trigger -> opened(solution, schedule, trigger, LOST_VOID), stage ->
                    canceled(stage.hotel(), stage.play(hotel -> hotel.pay(0, "r1", "visa"))));
            // The first capture is lost: whoever sweeps captures again, while the guest cancels.
            Scenes.everyPause(
                    schedule,
                    Scenes.PAUSE_MILLIS,
                    Cancellations::sweepLater,
                    trigger -> opened(solution, schedule, trigger, LOST_CAPTURE),
                    stage -> {
                        unfinished(stage.hotel());
                        canceled(stage.hotel(), stage.play(hotel -> hotel.cancel(0, "r1")));
                    });
            // The same, and the guest cancels while somebody else captures.
            canceledBy(1, schedule, trigger -> opened(solution, schedule, trigger, LOST_CAPTURE), stage -> {
                unfinished(stage.hotel());
                stage.hotel().runFor(40_000);
                canceled(stage.hotel(), stage.play(hotel -> hotel.server(0).request("tick", service -> {
                    service.tick();
                    return true;
                })));
            });
            // All is paid, and the guest cancels once more at every moment of the refund.
            canceledBy(1, schedule, trigger -> opened(solution, schedule, trigger, LOST_CAPTURE), stage -> {
                stage.hotel().answer(stage.hotel().pay(0, "r1", "visa"));
                canceled(stage.hotel(), stage.play(hotel -> hotel.cancel(0, "r1")));
            });
            captureOvertakesVoid(solution, schedule);
        });
    }

    /** The capture is delayed, and takes effect just before the void: whatever was read earlier is out of date. */
    private static void captureOvertakesVoid(HotelSolution solution, Schedule schedule) {
        Hotel[] now = new Hotel[1];
        long[] capturedAt = new long[1];
        Faults faults = call -> {
            if (call.operation().startsWith("capture") && capturedAt[0] == 0) {
                capturedAt[0] = now[0].now() + LATE_CAPTURE_MILLIS;
                return new Fault.LateEffect(LATE_CAPTURE_MILLIS);
            }
            boolean isEarlyVoid = call.operation().startsWith("cancel") && now[0].now() <= capturedAt[0];
            return isEarlyVoid ? new Fault.Pause(capturedAt[0] + 1 - now[0].now()) : Faults.NONE;
        };
        Hotel hotel = Scenes.hotel(solution, schedule, faults, 0, 3).open();
        now[0] = hotel;
        Payments.held(hotel, "r1");
        hotel.pay(0, "r1", "visa");
        hotel.runFor(1_000);
        Request<CancelReply> cancel = hotel.cancel(1, "r1");
        hotel.runFor(LATE_CAPTURE_MILLIS);
        try {
            canceled(hotel, cancel);
        } catch (Violation violation) {
            String fault = "a delayed capture took effect just before the void arrived";
            throw violation.during(fault, fault).withHint("What find said may be out of date when your void arrives."
                    + " Only the answer to the void says whether you have to refund.");
        }
    }

    /** The guest asks an instance to cancel, at every moment of what another one does. */
    private static void canceledBy(
            int server, Schedule schedule, Function<Trigger, Hotel> hotels, Consumer<Scenes.Stage> scene) {
        Scenes.everyPause(schedule, Scenes.PAUSE_MILLIS, hotel -> hotel.cancel(server, "r1"), hotels, scene);
    }

    /** A hold, and the first of these calls of the provider is lost. */
    private static Hotel opened(
            HotelSolution solution, Schedule schedule, Trigger trigger, BiPredicate<Trigger, PortCall> lost) {
        int[] asked = new int[1];
        Faults faults = call -> call.port().equals("psp") && lost.test(trigger, call) && asked[0]++ == 0
                ? new Fault.LostRequest()
                : trigger.at(call);
        Hotel hotel = Scenes.hotel(
                        solution, schedule, Scenes.setup(solution, schedule).withFaults(faults), 0, 3, new CardBank())
                .open();
        hotel.boot("lost");
        hotel.tick(false);
        Payments.held(hotel, "r1");
        return hotel;
    }

    /** Authorized, and the request to capture was lost. */
    private static void unfinished(Hotel hotel) {
        Request<PayReply> pay = hotel.pay(2, "r1", "visa");
        hotel.world().runUntil(() -> pay.state() != Request.State.RUNNING, 60_000);
    }

    private static Request<?> sweepLater(Hotel hotel) {
        return hotel.server(1).request("tick", service -> {
            hotel.server(1).instance().time().sleep(19_000);
            service.tick();
            return true;
        });
    }

    private static void canceled(Hotel hotel, Request<?> played) {
        Hotel.requireNotAborted(played);
        hotel.tick(true);
        hotel.settle();
        CancelReply again = hotel.answer(hotel.cancel(1, "r1"));
        hotel.settle();
        long refund = hotel.psp().payments().isEmpty() ? 0 : PRICE;
        Require.matches(
                "cancel",
                "After a cancellation in the free period, a repeated or concurrent cancel() did not return Canceled"
                        + " with a refund of all that the guest had paid.",
                "The reply to a repeated cancel, after a cancellation in the free period,",
                new CancelReply.Canceled(refund),
                again);
        Require.matches(
                "cancel",
                "After cancel(), the reserved count of a night did not go back to what it was before the hold.",
                "The number of rooms reserved after the cancellation",
                0,
                hotel.night(FIRST).reserved());
        Require.matches(
                "cancel",
                "pay() did not return CANCELED for a canceled reservation.",
                "The answer to a payment for a canceled reservation",
                PayReply.CANCELED,
                hotel.answer(hotel.pay(0, "r1", "visa")));
    }

    // ------------------------------------------------------------------------------------------------------- D6

    @Test
    @Check(
            id = "D6",
            title = "A repeated cancellation refunds once, although every other provider call fails",
            points = 1,
            schedules = 20,
            keeps = "refunds at a provider that fails")
    void refundedOnce(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("guests");
            SwitchedFaults weather = Weather.atTheProvider(schedule, 500);
            weather.switchOff();
            Hotel hotel = Scenes.hotel(solution, schedule, weather, 0, 3).open();
            Payments.held(hotel, "r1");
            Require.matches(
                    "pay",
                    "pay() did not return CONFIRMED for a guest who paid for a hold in time with a good card.",
                    "The answer to a guest who pays",
                    PayReply.CONFIRMED,
                    hotel.answer(hotel.pay(0, "r1", "visa")));
            weather.switchOn();
            List<Conversation<CancelReply>> cancels = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                int server = i;
                cancels.add(hotel.insist(server, any -> hotel.cancel(any, "r1")));
                hotel.runFor(random.nextInt(i == 0 ? 6 : 12_000));
            }
            hotel.runFor(40_000);
            weather.switchOff();
            hotel.settle();
            for (Conversation<CancelReply> cancel : cancels) {
                Require.matches(
                        "cancel",
                        "After a cancellation in the free period, a repeated or concurrent cancel() did not return"
                                + " Canceled with a refund of all that the guest had paid.",
                        "The reply to each of two cancel calls in the free period",
                        new CancelReply.Canceled(PRICE),
                        hotel.answer("cancel", cancel));
            }
            long refunded = hotel.psp().payments("r1").getFirst().refundedMinor();
            Require.that(
                    "cancel",
                    refunded == PRICE,
                    "A guest canceled twice in time while the provider was failing, and was not refunded exactly the"
                            + " full price.",
                    "The guest must be refunded " + Hotel.dollars(PRICE) + ", but was refunded "
                            + Hotel.dollars(refunded) + ".");
        });
        givenBackLater(solution, true);
        givenBackLater(solution, false);
    }

    /**
     * A guest pays and cancels at once, and the provider refuses every call for a while: a tick has to give the money
     * back, and after that nothing is left to do.
     *
     * @param isCaptured false: the provider begins to refuse when it is asked to capture
     */
    private static void givenBackLater(HotelSolution solution, boolean isCaptured) {
        boolean[] isOut = new boolean[1];
        boolean[] captures = {isCaptured};
        Faults faults = call ->
                call.port().equals("psp") && (isOut[0] || !captures[0] && call.operation().startsWith("capture"))
                        ? new Fault.Refused() : Faults.NONE;
        Hotel hotel = Scenes.withoutLatency(solution, faults, 3).open().tick(false);
        Payments.held(hotel, "r1");
        hotel.pay(0, "r1", "visa");
        hotel.runFor(0);
        isOut[0] = true;
        hotel.cancel(1, "r1");
        hotel.runFor(5_000);
        isOut[0] = false;
        captures[0] = true;
        hotel.tick(true).settle();
        Recoveries.requireSilence(hotel);
        int before = hotel.world().calls().size();
        hotel.runFor(20_000);
        int calls = hotel.world().calls().size() - before;
        // Ten ticks of each instance, and one more of each at the edge of the span.
        Require.that(
                "cost",
                calls <= 22 * 3,
                "Minutes after an interrupted payment had finished, ticks made more than three calls each although"
                        + " nothing was due.",
                "Nothing is due after an interrupted payment has finished. An idle tick may make 3 calls, but yours"
                        + " averaged " + Math.ceilDiv(calls, 20) + ".");
    }

    // ------------------------------------------------------------------------------------------------------- D7

    @Test
    @Check(
            id = "D7",
            title = "Cancellation is free up to and including one day before check-in",
            points = 2,
            schedules = 1,
            hint = "tick must expire the holds that are due even if payments fail. Catch the exception of one payment,"
                    + " and continue with the remaining work.",
            hintFor = "expiry")
    void deadline(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long after : new long[] {-1_000, 0, 1, 1_000}) {
                schedule.trial().runCase(() -> deadline(solution, schedule, after, true, "visa"));
                schedule.trial().runCase(() -> deadline(solution, schedule, after, false, "visa"));
            }
            deadline(solution, schedule, 1_000, false, CardBank.REFUSED);
        });
    }

    /**
     * A guest cancels at about the end of the free time.
     *
     * @param isCaptured false: the provider refuses to be asked until long after it
     */
    private static void deadline(
            HotelSolution solution, Schedule schedule, long after, boolean isCaptured, String card) {
        long[] capturesUntil = new long[1];
        World.Setup setup = Scenes.setup(solution, schedule).withLatency(Latency.NONE);
        Hotel[] now = new Hotel[1];
        Faults faults = call -> !isCaptured && call.operation().startsWith("capture") && now[0].now() < capturesUntil[0]
                ? new Fault.Refused() : Faults.NONE;
        long free = isCaptured ? 43_200_000 : 7_200_000;
        HotelConfig config = new HotelConfig(0, 60_000, free, 30, 12);
        Hotel hotel = new Hotel(
                solution, Scenes.stays(), new World(setup.withFaults(faults)), schedule, config, new CardBank());
        now[0] = hotel;
        hotel.sell(1, 1, Hotel.TODAY, 8, 3, 10_050).open().tick(false);
        long deadline = Hotel.MIDNIGHT + 86_400_000 - free;
        capturesUntil[0] = deadline + 80_000;
        hotel.runFor(deadline - 50_000 - hotel.now());
        HoldRequest stay = Hotel.stay("r1", Scenes.day(1), 2, 2);
        Require.that(
                "hold",
                hotel.answer(hotel.hold(0, stay)) instanceof HoldReply.Held,
                "A guest was refused although enough rooms were free.");
        PayReply reply = hotel.answer("pay", hotel.insist(0, any -> hotel.pay(any, "r1", card)));
        if (!isCaptured && (reply == PayReply.IN_PROGRESS || hotel.now() > deadline + after)) {
            return; // who captures before he confirms has nothing to cancel yet, who waits for it has no time left
        }
        Require.matches(
                "pay",
                "pay() did not return CONFIRMED for a guest who paid for a hold in time with a good card.",
                "The answer to a guest who pays",
                PayReply.CONFIRMED,
                reply);
        hotel.runFor(deadline + after - hotel.now());
        CancelReply expected = new CancelReply.Canceled(after <= 0 ? 2 * PRICE : 0);
        CancelReply told = hotel.answer("cancel", hotel.insist(0, any -> hotel.cancel(any, "r1")));
        if (after <= 0) {
            Require.matches(
                    "cancel",
                    "At or just before the end of the free period, cancel() did not return Canceled with a refund of"
                            + " the full price.",
                    "The answer to a cancellation at or just before the end of the free period",
                    expected,
                    told);
        } else {
            Require.matches(
                    "cancel",
                    "After the end of the free period, cancel() did not return Canceled with a refund of 0.",
                    "The answer to a cancellation after the end of the free period",
                    expected,
                    told);
        }
        Require.matches(
                "cancel",
                "Shortly after the end of the free period, a repeated cancel() did not return the same refund as the"
                        + " first.",
                "The answer to a repeated cancellation shortly after the end of the free period",
                expected,
                laterAgain(hotel));
        Require.matches(
                "cancel",
                "After cancel(), the reserved count of a night did not go back to what it was before the hold.",
                "The number of rooms reserved after the cancellation",
                0,
                hotel.night(Scenes.day(1)).reserved());
        Payments.held(hotel, "r2");
        hotel.tick(true);
        hotel.runFor(70_000);
        if (hotel.reservation("r2").status() == Status.PENDING_HOLD && !Conventions.areEnforced()) {
            capturesUntil[0] += 10_000; // a late sweep must not outlast the outage
            hotel.awaitLateSweep();
        }
        Status other = hotel.reservation("r2").status();
        if (isCaptured) {
            Require.matches(
                    "expiry",
                    "While one guest's cancellation was unfinished, tick() did not make another guest's hold EXPIRED"
                            + " within ten seconds of its end.",
                    "The status of another guest's hold ten seconds after its end",
                    Status.EXPIRED,
                    other);
        } else {
            Require.matches(
                    "expiry",
                    "While the provider refused every capture call, tick() did not make another guest's hold EXPIRED"
                            + " within ten seconds of its end.",
                    "The status of another guest's hold ten seconds after its end, while the provider refuses every"
                            + " capture call,",
                    Status.EXPIRED,
                    other);
        }
        hotel.runFor(10_000);
        hotel.settle();
    }

    private static CancelReply laterAgain(Hotel hotel) {
        hotel.checkRepeatedRefunds();
        hotel.runFor(2_000);
        return hotel.answer(hotel.cancel(1, "r1"));
    }

    // ------------------------------------------------------------------------------------------------------- D8

    @Test
    @Check(
            id = "D8",
            title = "One database call in sixteen fails, from the hold to the refund",
            points = 1,
            schedules = 40,
            keeps = "commits without an answer, from the hold to the refund")
    void unreliableStore(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("guests");
            SwitchedFaults weather = Weather.atTheStore(schedule, 60);
            Hotel hotel = Scenes.hotel(solution, schedule, weather, 0, 3).open();
            List<Conversation<?>> all = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                String id = "r" + i;
                int server = random.nextInt(2);
                String card = random.chance(250) ? CardBank.DECLINED : "visa";
                Conversation<HoldReply> hold =
                        hotel.insist(server, any -> hotel.hold(any, Hotel.stay(id, FIRST, 2, 1)));
                Require.that(
                        "hold",
                        hotel.answer("hold", hold) instanceof HoldReply.Held,
                        "A guest was refused although enough rooms were free.");
                all.add(hold);
                Conversation<PayReply> pay = hotel.insist(1 - server, any -> hotel.pay(any, id, card));
                PayReply reply = hotel.answer("pay", pay);
                Require.that(
                        "pay",
                        Payments.fits(card, reply),
                        "While the store was failing, the answer to a payment did not match what the bank did with the"
                                + " card.",
                        "pay returned " + reply + ", which is not what the bank did with the card '" + card + "'.");
                all.add(pay);
            }
            all.add(hotel.insist(0, any -> hotel.cancel(any, "r0")));
            hotel.runFor(20_000);
            weather.switchOff();
            hotel.settle();
            all.forEach(conversation -> conversation.tries().forEach(Hotel::requireNotAborted));
            CancelReply end = hotel.answer(hotel.cancel(0, "r0"));
            Require.that(
                    "cancel",
                    end instanceof CancelReply.Declined || end.equals(new CancelReply.Canceled(PRICE)),
                    "A guest who canceled in time after store failures was not promised the full refund.",
                    "In the free period, cancel must promise a refund of " + PRICE + " cents, but it returned " + end
                            + ".");
            hotel.settle();
        });
    }
}
