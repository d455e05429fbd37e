package dev.assay.labs.hotel.hidden;

import dev.assay.exam.Submission;
import dev.assay.labs.hotel.HotelConfig;
import dev.assay.labs.hotel.HotelSolution;
import dev.assay.labs.hotel.Stays;
import dev.assay.labs.hotel.testbed.CardBank;
import dev.assay.labs.hotel.testbed.Hotel;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Bank;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the scenes of several tests need: hotels, and sweeps over all calls of a request. */
final class Scenes {
    /** More calls of a request than these are not tried one by one. */
    static final int MOST_CALLS = 40;
    /** How long a request stands still at most while another one runs, which may be waiting for it. */
    static final long PAUSE_MILLIS = 20_000;

    private Scenes() {}

    /** The reference's: whoever counts wrongly has lost those points in part A. */
    static Stays stays() {
        return Submission.reference(HotelSolution.class).stays();
    }

    static LocalDate day(int fromToday) {
        return Hotel.TODAY.plusDays(fromToday);
    }

    /** A hold lasts a minute, canceling is free until a day before. */
    static HotelConfig config(int overbookBp) {
        return new HotelConfig(overbookBp, 60_000, 86_400_000, 30, 12);
    }

    static World.Setup setup(HotelSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5));
    }

    /** Rooms of one type from the third day on, at 100.50 a night; not open yet. */
    static Hotel hotel(HotelSolution solution, Schedule schedule, Faults faults, int overbookBp, int rooms) {
        return hotel(
                solution, schedule, setup(solution, schedule).withFaults(faults), overbookBp, rooms, new CardBank());
    }

    static Hotel hotel(
            HotelSolution solution, Schedule schedule, World.Setup setup, int overbookBp, int rooms, Bank bank) {
        return hotel(solution, schedule, setup, config(overbookBp), rooms, bank);
    }

    static Hotel hotel(
            HotelSolution solution, Schedule schedule, World.Setup setup, HotelConfig config, int rooms, Bank bank) {
        return new Hotel(solution, stays(), new World(setup), schedule, config, bank)
                .sell(1, 1, day(3), 8, rooms, 10_050);
    }

    /** A hotel whose ports take no time, so that a scene can choose the millisecond; not open yet. */
    static Hotel withoutLatency(HotelSolution solution, Faults faults, int rooms) {
        Schedule schedule = Schedule.of(8);
        World.Setup setup = setup(solution, schedule).withLatency(Latency.NONE).withFaults(faults);
        return hotel(solution, schedule, setup, 0, rooms, new CardBank());
    }

    /**
     * Plays a scene without a fault, and once more for each call in it that has an effect outside and each of two
     * moments: the process dies right before it, and right after it.
     *
     * @param scene makes one world of this schedule; arms the trigger when its request begins, and disarms it when it
     *     has ended
     */
    static void everyCrash(Schedule schedule, Consumer<Trigger> scene) {
        List<PortCall> calls = count(scene);
        for (int k = 0; k < Math.min(calls.size(), MOST_CALLS); k++) {
            if (hasEffect(calls.get(k))) {
                for (Fault crash : List.of(new Fault.CrashBefore(), new Fault.CrashAfter())) {
                    tryFault(schedule, calls, k, crash, scene);
                }
            }
        }
    }

    /**
     * Plays a scene without a fault, and once more for each call in it: before it instance a stands still while another
     * request runs.
     *
     * @param mostMillis after this a goes on: the other request may be waiting for it
     * @param other begins the other request
     * @param hotels makes one world of this schedule
     */
    static void everyPause(
            Schedule schedule,
            long mostMillis,
            Function<Hotel, Request<?>> other,
            Function<Trigger, Hotel> hotels,
            Consumer<Stage> scene) {
        Hotel[] now = new Hotel[1];
        Consumer<Trigger> play = trigger -> {
            now[0] = hotels.apply(trigger);
            scene.accept(new Stage(now[0], trigger));
        };
        List<PortCall> calls = count(play);
        for (int k = 0; k < Math.min(calls.size(), MOST_CALLS); k++) {
            tryFault(schedule, calls, k, new Fault.PauseFor(() -> other.apply(now[0]), mostMillis), play);
        }
    }

    /** Plays a scene with a fault at one of its calls. A failure names that fault. */
    private static void tryFault(Schedule schedule, List<PortCall> calls, int k, Fault fault, Consumer<Trigger> scene) {
        try {
            Explorer.tryOne(schedule, () -> scene.accept(new Trigger("a", k, fault)));
        } catch (Violation violation) {
            throw violation.during(Fault.kinds(List.of(fault)), fault.inWords(calls.get(k)));
        }
    }

    /** A hotel, and the trigger that goes off in it. */
    record Stage(Hotel hotel, Trigger trigger) {
        /** Begins a request of instance a, and waits until it has ended or is lost. */
        <R> Request<R> play(Function<Hotel, Request<R>> begin) {
            trigger.arm();
            Request<R> request = begin.apply(hotel);
            hotel.world().runUntil(() -> request.state() != Request.State.RUNNING, 600_000);
            trigger.disarm();
            return request;
        }
    }

    private static List<PortCall> count(Consumer<Trigger> scene) {
        Trigger none = new Trigger("a", -1, Faults.NONE);
        scene.accept(none);
        return none.calls();
    }

    static boolean hasEffect(PortCall call) {
        String operation = call.operation();
        return call.port().equals("psp") && !operation.startsWith("find")
                || operation.startsWith("tx commit")
                || operation.startsWith("insert")
                || operation.startsWith("replace")
                || operation.startsWith("delete")
                || operation.startsWith("transact");
    }
}
