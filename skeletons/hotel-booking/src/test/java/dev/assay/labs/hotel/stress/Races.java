package dev.assay.labs.hotel.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.hotel.HoldRequest;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.RoomTypeRow;
import dev.assay.labs.hotel.Schema;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.FrontDesk;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Short races for a few rooms. One request is disturbed, rivals run meanwhile, and a later call is disturbed too. */
@Part(id = Part.STRESS, title = "Stress")
final class Races {
    private static final LocalDate FIRST = Hotel.TODAY.plusDays(2);
    private static final HoldRequest ELSEWHERE = new HoldRequest("suite", "Guest", 1, 2, FIRST, FIRST.plusDays(1), 1);
    private static final List<Fault> FAILURES =
            List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(), new Fault.CrashAfter());

    /** The reservation "old" exists when the race begins, and "new" does not. */
    private enum Move {
        HOLD_NEW,
        HOLD_OTHER,
        HOLD_ELSEWHERE,
        HOLD_OLD,
        REUSE_ID,
        CANCEL_OLD,
        CANCEL_NEW,
        PAY_OLD,
        ADJUST,
        ROLL,
        TICK
    }

    @Test
    @Check(id = "X8", title = "Short races for rooms, with two pauses or failures", schedules = 6)
    @GradedIn(part = "A", rules = "roll")
    @GradedIn(part = "B", others = true)
    @GradedIn(part = "C", rules = "expiry")
    void rooms(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("moves");
            Move first = Draw.oneOf(
                    random, Move.HOLD_NEW, Move.HOLD_NEW, Move.HOLD_NEW, Move.CANCEL_OLD, Move.ADJUST, Move.ROLL);
            search(
                    solution,
                    schedule,
                    600_000,
                    List.of(
                            first,
                            Draw.oneOf(
                                    random,
                                    first,
                                    first,
                                    first == Move.HOLD_NEW ? Move.REUSE_ID : first,
                                    Move.HOLD_OTHER,
                                    Move.ADJUST),
                            Draw.oneOf(random, Move.CANCEL_NEW, Move.CANCEL_OLD, Move.HOLD_OTHER, Move.ADJUST),
                            Draw.oneOf(random, Move.CANCEL_NEW, Move.CANCEL_OLD, Move.HOLD_NEW, Move.HOLD_OLD)));
        });
    }

    @Test
    @Check(id = "X9", title = "Short races at the end of a hold, with two pauses or failures", schedules = 4)
    @GradedIn(
            part = "B",
            rules = {"start", "hold", "sold out", "adjust", "status"})
    @GradedIn(part = "C", others = true)
    void expiry(HotelSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("moves");
            Move guest = Draw.oneOf(random, Move.PAY_OLD, Move.CANCEL_OLD); // both together would need refunds
            Move first = Draw.oneOf(random, guest, guest, Move.TICK, Move.TICK, Move.HOLD_NEW);
            List<Move> moves = new ArrayList<>(List.of(
                    first,
                    first == Move.TICK ? Draw.oneOf(random, guest, Move.HOLD_OTHER, Move.ADJUST) : Move.TICK,
                    Draw.oneOf(random, guest, Move.TICK, Move.TICK, Move.HOLD_OLD, Move.HOLD_OTHER)));
            if (first == Move.HOLD_NEW) {
                moves.add(1, Move.HOLD_ELSEWHERE); // begins later, but can be swept before the first is committed
            }
            search(solution, schedule, 1_000, moves);
        });
    }

    private static void search(HotelSolution solution, Schedule schedule, long holdMillis, List<Move> moves) {
        RandomStream random = schedule.stream("disturbances");
        boolean pausesFirst = random.chance(600);
        Race[] race = new Race[1];
        new Explorer(RandomChain.setup(solution, schedule).withLatency(Latency.millis(1, 5)))
                .everyPair(
                        10,
                        disturbance(_ -> race[0].movesMade == 1, pausesFirst, 3_000),
                        disturbance(_ -> race[0].movesMade > 0, random.chance(400), 5_000),
                        world -> {
                            race[0] = new Race(solution, world, schedule, holdMillis);
                            race[0].run(moves, pausesFirst);
                        });
    }

    private static Disturbance disturbance(Predicate<PortCall> when, boolean pauses, long pauseMillis) {
        return pauses
                ? Disturbance.of(when, List.of(new Fault.Pause(pauseMillis)))
                : Disturbance.of(when.and(Races::endsTransaction), FAILURES);
    }

    /** Whether this is a commit, or a statement that is a transaction by itself. Its outcome can be unknown. */
    static boolean endsTransaction(PortCall call) {
        return call.port().equals("store")
                && (!call.operation().startsWith("tx ") || call.operation().equals("tx commit"));
    }

    private static final class Race {
        private final Schedule schedule;
        private final Hotel hotel;
        private final FrontDesk desk;
        private final Request<?>[] ticks = new Request<?>[2];
        /** 0 before and after the race. */
        private int movesMade;

        Race(HotelSolution solution, World world, Schedule schedule, long holdMillis) {
            this.schedule = schedule;
            RandomStream random = schedule.stream("hotel");
            HotelConfig config = new HotelConfig(Draw.oneOf(random, 0, 5_000), holdMillis, 0, 30, 3);
            hotel = new Hotel(solution, solution.stays(), world, schedule, config, new CardBank())
                    .sell(1, 1, FIRST, 3, 2 + random.nextInt(3), 10_050)
                    .sell(1, 2, FIRST, 1, 1, 7_000);
            hotel.store().seed(Schema.ROOM_TYPES, Schema.roomTypeId(1, 1), new RoomTypeRow(3, 9_000));
            desk = new FrontDesk(hotel);
        }

        /** The rivals arrive during the pause, or while the first request waits for a lost reply. */
        void run(List<Move> moves, boolean pausesFirst) {
            RandomStream random = schedule.stream("times");
            hotel.boot("a");
            hotel.boot("b");
            // An older hold would make the sweeper wait for the nights that a paused new one has locked.
            if (moves.getFirst() != Move.HOLD_NEW || !moves.contains(Move.TICK)) {
                hotel.answer(desk.hold(1, stay("old", 0)));
            }
            if (moves.getFirst() == Move.TICK && schedule.choose(2, "later hold") == 1) {
                hotel.answer(desk.hold(1, ELSEWHERE));
            }
            hotel.runFor(moves.getFirst() == Move.TICK || random.chance(300) ? 1_000 : 800);
            int shift = moves.getFirst() == Move.ROLL ? 2 : 0; // the rivals then want the new nights
            for (Move move : moves) {
                int index = movesMade++;
                make(move, index, index == 0 || random.chance(200) ? 0 : 1, shift);
                hotel.runFor(index == 0 ? (pausesFirst ? 1_500 : 300) : Draw.oneOf(random, 5, 200, 200));
            }
            hotel.runFor(10_000);
            movesMade = 0;
            hotel.runFor(10_000);
            if (schedule.choose(2, "retry") == 1) {
                make(moves.getFirst(), 0, 0, shift);
                hotel.runFor(5_000);
            }
            hotel.server(Draw.oneOf(random, 0, 1, 1)).downFor(3_600_000); // each instance must be able to finish alone
            hotel.runFor(hotel.config().holdMillis() + 10_000);
            hotel.tick(true).runFor(10_000);
            hotel.reservations().forEach(hotel::requireSwept);
            if (moves.contains(Move.PAY_OLD)) {
                desk.settle();
            }
        }

        private void make(Move move, int index, int server, int shift) {
            RandomStream random = schedule.stream("arguments", index);
            switch (move) {
                case HOLD_NEW -> desk.hold(server, stay("new", shift));
                case HOLD_OTHER -> desk.hold(server, stay("other" + index, shift));
                case HOLD_ELSEWHERE -> {
                    desk.hold(server, ELSEWHERE);
                    hotel.runFor(hotel.config().holdMillis() + 50);
                }
                case HOLD_OLD -> desk.hold(server, stay("old", 0));
                case REUSE_ID -> desk.hold(server, Hotel.stay("new", FIRST.plusDays(random.nextInt(3)), 1, 1));
                case CANCEL_OLD -> desk.cancel(server, "old");
                case CANCEL_NEW -> desk.cancel(server, "new");
                case PAY_OLD -> desk.pay(server, "old", Draw.oneOf(random, "visa", CardBank.DECLINED));
                case ADJUST -> desk.adjust(server, 1, 1, FIRST.plusDays(1L + shift), random.nextInt(6));
                case ROLL -> desk.roll(server, FIRST.plusDays(2L + random.nextInt(2)));
                case TICK -> {
                    for (int i = 0; i < (index == 0 ? 1 : 2); i++) {
                        if (ticks[i] == null || ticks[i].state() != Request.State.RUNNING) {
                            ticks[i] = RandomChain.tick(hotel, i);
                        }
                    }
                }
            }
        }

        private HoldRequest stay(String id, int shift) {
            RandomStream random = schedule.stream("stay " + id);
            return Hotel.stay(id, FIRST.plusDays((long) shift + random.nextInt(2)), 2, 1 + random.nextInt(2));
        }
    }
}
