package dev.assay.labs.hotel.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Bank;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Guests and staff who send requests at the same time, with and without faults. */
@Part(id = Part.STRESS, title = "Stress")
final class Crowds {
    private static final long DAY_AND_AN_HOUR_MILLIS = 90_000_000;
    private static final Latency LATENCY = Latency.millis(1, 5);

    @Test
    @Check(id = "X6", title = "Many guests at the same time", schedules = 5)
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "adjust", "status"})
    @GradedIn(part = "C", rules = "expiry")
    @GradedIn(
            part = "D",
            rules = {"pay", "cancel", "I4", "I5"},
            others = true)
    void rush(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("rush");
            boolean[] isProviderDown = {random.chance(250)};
            Faults faults = call -> isProviderDown[0] && call.port().equals("psp") ? new Fault.Refused() : Faults.NONE;
            World.Setup setup =
                    RandomChain.setup(solution, schedule).withLatency(LATENCY).withFaults(faults);
            RandomChain chain = new RandomChain(solution, setup, new CardBank(), 5, 2 + random.nextInt(10), false);
            long millis = new Crowd(chain, schedule, 1).arrive(8 + random.nextInt(12), 40);
            for (long waited = 0; waited <= millis; waited += 2_000) {
                chain.hotel.runFor(2_000);
                chain.hotel.reservations().forEach(chain.hotel::requireSwept);
            }
            if (!isProviderDown[0]) {
                chain.desk.requests().forEach(chain.hotel::answer);
            }
            isProviderDown[0] = false;
            chain.finish();
        });
    }

    @Test
    @Check(
            id = "X7",
            title = "Guests while the store and the provider fail and processes pause or crash",
            schedules = 14)
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "adjust", "status"})
    @GradedIn(part = "C", rules = "expiry")
    @GradedIn(
            part = "D",
            rules = {"pay", "cancel", "I4", "I5"},
            others = true)
    void faults(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("faults");
            FaultSwarm swarm = new FaultSwarm(schedule);
            long[] maxThinkMillis = {Draw.oneOf(random, 0L, 0L, 200L, 8_000L)};
            RandomStream pace = schedule.stream("provider");
            Bank bank = new CardBank((operation, reference) -> pace.nextLong(0, maxThinkMillis[0] + 1));
            World.Setup setup =
                    RandomChain.setup(solution, schedule).withLatency(LATENCY).withFaults(swarm);
            RandomChain chain = new RandomChain(solution, setup, bank, 5, 6 + random.nextInt(10), false);
            Crowd crowd = new Crowd(chain, schedule, Draw.oneOf(random, 1, 4));
            List<Fault> anywhere = List.of(
                    new Fault.Refused(),
                    new Fault.LostRequest(),
                    new Fault.LostReply(),
                    new Fault.CrashBefore(),
                    new Fault.CrashAfter(),
                    new Fault.Pause(random.nextLong(1_000, 70_000)),
                    new Fault.PauseFor(crowd::interfere, 5_000));
            List<Fault> atProvider = new ArrayList<>(anywhere);
            atProvider.add(new Fault.LateEffect(random.nextLong(10_001, 100_000)));
            atProvider.add(new Fault.Pause(random.nextLong(100, 3_000)));
            swarm.on("store", 120, anywhere).on("psp", 1_000, atProvider).start();
            long millis = crowd.arrive(2 + random.nextInt(6), 5_000);
            if (schedule.choose(4, "a day's outage") == 3) {
                chain.hotel.runFor(random.nextLong(0, Math.min(millis, 20_000) + 1));
                chain.hotel.server(0).downFor(DAY_AND_AN_HOUR_MILLIS);
                chain.hotel.server(1).downFor(DAY_AND_AN_HOUR_MILLIS);
                chain.hotel.runFor(DAY_AND_AN_HOUR_MILLIS + 5_000);
            } else {
                chain.hotel.runFor(millis + 25_000);
            }
            maxThinkMillis[0] = 0;
            chain.hotel.runFor(swarm.stop() + 12_000);
            chain.finish();
            if (random.chance(300)) {
                requireIdle(chain.hotel);
            }
        });
    }

    @Test
    @Check(id = "X10", title = "One payment and its refund under repeated faults and long outages", schedules = 40)
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "status"})
    @GradedIn(part = "C", rules = "expiry")
    @GradedIn(part = "D", others = true)
    void payment(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new PaymentHistory(solution, schedule).run());
    }

    private static void requireIdle(Hotel hotel) {
        hotel.runFor(120_000);
        int asked = hotel.psp().asked().size();
        WorkloadPart.run("C", hotel::requireCheapTicks);
        Require.matches(
                "pay",
                "The service called the provider again after every payment had finished. A finished payment needs no"
                        + " more calls.",
                "The number of provider calls after every payment had finished",
                0,
                hotel.psp().asked().size() - asked);
    }
}
