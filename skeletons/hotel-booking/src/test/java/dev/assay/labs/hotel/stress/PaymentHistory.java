package dev.assay.labs.hotel.stress;

import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.Status;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.labs.hotel.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.SimulatedPsp;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;

/** One reservation from its payment to its cancellation, with faults at many of its few calls, and long outages. */
final class PaymentHistory {
    private static final String ID = "r1";
    private static final long DAY_MILLIS = 86_400_000;
    private static final int MAX_FAULTS = 10;

    private final Schedule schedule;
    private final RandomStream random;
    private final Hotel hotel;
    private final FrontDesk desk;
    private final HoldRequest stay;
    private final long freeUntil;
    private final long tickMillis;
    /** Often just one, because a second instance would finish what the first has lost track of. */
    private final List<Integer> servers;
    /** The provider call around which the faults begin. If they always began at once, few would strike a refund. */
    private final String focus;

    private final boolean startsPaid;

    private Faults faults = Faults.none();
    private int faultsLeft;
    /** When the last pause or slow call is over. */
    private long quietAt;

    PaymentHistory(HotelSolution solution, Schedule schedule) {
        this.schedule = schedule;
        random = schedule.stream("history");
        focus = Draw.oneOf(random, "create", "create", "capture", "capture", "capture", "cancel", "refund", "refund");
        startsPaid = focus.equals("cancel") || focus.equals("refund");
        // The history begins just before midnight. The free period is over, ends at noon, or outlasts all outages.
        int freeDays = Draw.oneOf(random, startsPaid ? 1 : 0, 1, 40);
        freeUntil = Hotel.MIDNIGHT + freeDays * DAY_MILLIS + DAY_MILLIS / 2;
        stay = Hotel.stay(ID, Hotel.TODAY.plusDays(freeDays + 1L), 1 + random.nextInt(2), 1 + random.nextInt(2));
        servers = random.chance(350) ? List.of(0) : List.of(0, 1);
        tickMillis = random.nextLong(6_000, 16_000);
        HotelConfig config = new HotelConfig(0, Draw.oneOf(random, 15_000, 60_000, 900_000), DAY_MILLIS / 2, 30, 50);
        World world = new World(RandomChain.setup(solution, schedule)
                .withLatency(Latency.millis(1, 5))
                .withFaults(call -> faults.at(call)));
        hotel = new Hotel(
                        solution,
                        solution.stays(),
                        world,
                        schedule,
                        config,
                        new CardBank((operation, _) -> thinkMillis(operation)))
                .sell(1, 1, stay.checkIn(), 2, 4, 10_051);
        desk = new FrontDesk(hotel);
    }

    void run() {
        hotel.runFor(DAY_MILLIS - 5_000);
        servers.forEach(server -> hotel.boot(server == 0 ? "a" : "b"));
        if (schedule.choose(10, "early requests") == 9) {
            // An instance must not remember that it found nothing. These bypass the desk, as they justify no change.
            hotel.answer(hotel.pay(servers.getLast(), ID, "early"));
            hotel.answer(hotel.cancel(servers.getLast(), ID));
        }
        hotel.answer(desk.hold(0, stay));
        desk.raiseRate(hotel.reservation(ID));
        tickEvery(tickMillis);
        if (startsPaid) {
            hotel.answer(desk.pay(servers.getLast(), ID, "visa"));
            hotel.runFor(Draw.oneOf(random, 0, 1_000));
        }
        faultsLeft = Draw.oneOf(random, 2, 4, MAX_FAULTS);
        boolean startsWithOutage = schedule.choose(10, "outage at the focus") >= (focus.equals("create") ? 6 : 9);
        faults = startsWithOutage ? failingFocus() : randomFaults(false);
        int steps = (focus.equals("capture") ? 2 : 1) + random.nextInt(3);
        for (int step = 0; step < steps; step++) {
            RandomStream own = schedule.stream("step", step);
            if (step == 0 && startsPaid) {
                desk.cancel(0, ID);
            } else if (step == 0) {
                desk.pay(
                        0,
                        ID,
                        Draw.oneOf(
                                own,
                                "visa",
                                "visa",
                                CardBank.REFUSED,
                                focus.equals("create") ? CardBank.DECLINED : "visa"));
            } else if (schedule.choose(8, "request", step) > 0) {
                request(own);
            }
            if (step == 0 && startsWithOutage) {
                outage(own);
                faults = randomFaults(true);
                hotel.runFor(50_000);
            } else if (step < 2 && !startsWithOutage && schedule.choose(4, "outage", step) == 3) {
                outage(own);
            }
            hotel.runFor(Draw.oneOf(own, own.nextInt(200), 1_000, 12_000, own.nextInt(80_000)));
        }
        hotel.runFor(Draw.oneOf(random, 500, 50_000));
        faultsLeft = 0;
        hotel.runFor(Math.max(0, quietAt - hotel.now()));
        hotel.tick(true).runFor(tickMillis);
        desk.settle();
        new FinalAudit(this::age)
                .requireProgress(hotel::requireRest)
                .readBack(servers, server -> desk.readBack(server, ID))
                .runAfter(Draw.oneOf(random, 1_000_000L, 2 * DAY_MILLIS, 35 * DAY_MILLIS));
        if (hotel.reservation(ID).status() == Status.CONFIRMED && hotel.now() < freeUntil) {
            cancelNearDeadline();
        }
        hotel.requireRest();
    }

    private Request<?> request(RandomStream own) {
        int server = Draw.from(own, servers);
        return switch (own.nextInt(10)) {
            case 0 -> own.chance(500) ? desk.hold(server, stay) : desk.status(server, ID);
            case 1, 2, 3 -> desk.pay(server, ID, RandomChain.card(own));
            default -> desk.cancel(server, ID);
        };
    }

    private Faults failingFocus() {
        Fault failure = Draw.<Fault>oneOf(random, new Fault.Refused(), new Fault.LostReply());
        return call -> call.port().equals("psp") && call.operation().startsWith(focus) ? failure : Faults.NONE;
    }

    /** After an outage, keys may have expired: lookups then fail, and the call in focus has an unknown outcome. */
    private Faults randomFaults(boolean followsOutage) {
        RandomStream rivals = schedule.stream("rivals");
        long pauseMillis = Draw.oneOf(random, 2_000, 45_000, 90_000);
        Fault rival = new Fault.PauseFor(() -> request(rivals), pauseMillis);
        Fault pause = new Fault.Pause(pauseMillis);
        List<Fault> kinds = new ArrayList<>(List.of(
                rival,
                pause,
                new Fault.Refused(),
                new Fault.LostRequest(),
                new Fault.LostReply(),
                new Fault.CrashAfter()));
        Faults inTransaction =
                Faults.sometimes(schedule, Draw.oneOf(random, 0, 50), List.of(rival, pause, new Fault.Refused()));
        Faults atStore = Faults.sometimes(schedule, Draw.oneOf(random, 0, 100, 300), kinds);
        kinds.add(new Fault.LostReply());
        kinds.add(new Fault.LateEffect(Draw.oneOf(random, 11_000L, random.nextLong(11_000, 70_000), 400_000L)));
        Faults atProvider = Faults.sometimes(schedule, 600, kinds);
        Faults atFocus = Faults.sometimes(
                schedule,
                900,
                followsOutage
                        ? List.of(new Fault.LateEffect(400_000), new Fault.LateEffect(70_000), new Fault.LostReply())
                        : kinds);
        Faults atLookup = Faults.sometimes(schedule, 500, List.of(new Fault.Refused(), new Fault.LostRequest()));
        boolean[] hasBegun = {random.chance(250) && !followsOutage};
        return call -> {
            boolean begins = !hasBegun[0] && call.operation().startsWith(focus);
            hasBegun[0] |= begins;
            boolean isLookup = followsOutage && !hasBegun[0] && call.operation().startsWith("find");
            if (faultsLeft == 0
                    || !(hasBegun[0] || isLookup)
                    || call.operation().startsWith("scan")) {
                return Faults.NONE;
            }
            Fault fault = (call.port().equals("psp")
                            ? (begins ? atFocus : isLookup ? atLookup : atProvider)
                            : Races.endsTransaction(call) ? atStore : inTransaction)
                    .at(call);
            if (!fault.equals(Faults.NONE)) {
                faultsLeft--;
                quietAt = Math.max(
                        quietAt,
                        hotel.now()
                                + (fault.outcome() == CallOutcome.SLOW ? pauseMillis : SimulatedPsp.TIMEOUT_MILLIS));
            }
            return fault;
        };
    }

    private long thinkMillis(String operation) {
        long millis = faultsLeft > 0 && schedule.choose(8, "slow " + operation) == 7
                ? Draw.oneOf(schedule.stream("pace " + operation), 8_000, 50_000)
                : 0;
        quietAt = Math.max(quietAt, hotel.now() + millis);
        return millis;
    }

    /** The provider is down for an hour or for days. To keep the run short, ticks are rare meanwhile. */
    private void outage(RandomStream own) {
        hotel.runFor(Draw.oneOf(own, 500, 12_000));
        Faults before = faults;
        Fault failure = Draw.<Fault>oneOf(own, new Fault.Refused(), new Fault.LostRequest());
        faults = call -> call.port().equals("psp") ? failure : Faults.NONE;
        tickEvery(0);
        // No code can be correct if it pauses for a day between checking the age of a key and using it.
        servers.forEach(server -> hotel.server(server).crash());
        boolean isIdle =
                hotel.world().runUntil(() -> servers.stream().map(hotel::server).allMatch(Server::isUp), 60_000);
        long millis = Draw.oneOf(own, DAY_MILLIS / 20, DAY_MILLIS, DAY_MILLIS, 8 * DAY_MILLIS);
        int ticks = Draw.oneOf(own, 0, 0, 0, 3, 3, 3, 3, 70);
        hotel.runFor(ticks == 0 && isIdle ? millis : 0);
        for (int i = 0; i < ticks && isIdle; i++) {
            hotel.runFor(millis / ticks);
            Request<?> tick = RandomChain.tick(hotel, 0);
            isIdle = hotel.world().runUntil(() -> tick.state() != Request.State.RUNNING, 60_000);
        }
        faults = before;
        tickEvery(tickMillis);
    }

    /** Only the first call is delayed, because correct code can also be delayed after it has read the clock. */
    private void cancelNearDeadline() {
        hotel.runFor(freeUntil - 10_000 - hotel.now());
        faults = Faults.streak(_ -> true, call -> call == 0, new Fault.Pause(Draw.oneOf(random, 1, 20_000)));
        hotel.answer(desk.cancel(0, ID));
        Situation.CANCEL_ACROSS_DEADLINE.reachedIf(hotel.now() > freeUntil);
        hotel.tick(true).settle();
    }

    private void age(long millis) {
        hotel.tick(false).runFor(millis);
        hotel.tick(true).runFor(10_000);
        hotel.tick(false);
    }

    private void tickEvery(long millis) {
        servers.forEach(server -> hotel.server(server).tickEvery(millis));
    }
}
