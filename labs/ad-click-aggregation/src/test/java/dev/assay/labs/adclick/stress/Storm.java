package dev.assay.labs.adclick.stress;

import dev.assay.labs.adclick.testbed.Site;
import dev.assay.labs.adclick.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** A limited number of faults, concentrated on the calls that matter, and sometimes one long streak of failures. */
final class Storm implements Faults {
    private static final int STREAK = 70;
    private static final long MAX_DELAY_MILLIS = 5_000;

    private record Stall(String verb, Fault fault) {}

    private final Schedule schedule;
    private final ToIntFunction<PortCall> permille;
    private final List<Fault> kinds = new ArrayList<>();
    private final String streakVerb;
    private final Fault streakFault;
    private final Faults streak;
    private final Deque<Stall> stalls = new ArrayDeque<>();
    private int streakLength;
    private int faultsLeft = 30;

    Storm(Schedule schedule, ToIntFunction<PortCall> permille, String... streakVerbs) {
        this.schedule = schedule;
        this.permille = permille;
        RandomStream random = schedule.stream("storm");
        kinds.addAll(List.of(
                new Fault.Refused(),
                new Fault.LostRequest(),
                new Fault.LostReply(),
                Draw.<Fault>oneOf(random, new Fault.CrashBefore(), new Fault.CrashAfter()),
                new Fault.LateEffect(Draw.scaled(random, 1_001, MAX_DELAY_MILLIS)),
                new Fault.Pause(random.nextLong(5, MAX_DELAY_MILLIS))));
        streakVerb = schedule.choose(4, "streak") == 3 ? Draw.oneOf(random, streakVerbs) : "";
        streakFault = Draw.<Fault>oneOf(random, new Fault.Refused(), new Fault.LostRequest());
        streak = Faults.streak(call -> verb(call).equals(streakVerb), Draw.streak(random, 2, STREAK), streakFault);
    }

    /** The port's method, except that all that can write to the database is "write". */
    static String verb(PortCall call) {
        String verb = call.operation().split(" ", 2)[0];
        return List.of("transact", "insert", "replace").contains(verb)
                        || call.operation().equals("tx commit")
                ? "write"
                : verb;
    }

    /** Adds a short and a long pause, each of which starts a rival. */
    void addRival(Supplier<Request<?>> rival) {
        RandomStream random = schedule.stream("rival");
        kinds.add(new Fault.PauseFor(rival, random.nextLong(5, 40)));
        kinds.add(new Fault.PauseFor(rival, random.nextLong(500, MAX_DELAY_MILLIS)));
    }

    /**
     * Begins with three owners at once. Two stall in a save, and the third stalls in its first read until one of those
     * saves, which may be behind the committed offset, has taken effect.
     */
    void beginWithStalledSaves(Supplier<Request<?>> rival) {
        boolean isInOrder = schedule.stream("stalls").chance(500);
        stalls.add(new Stall("save", new Fault.PauseFor(rival, isInOrder ? 2_000 : MAX_DELAY_MILLIS)));
        stalls.add(new Stall("save", new Fault.PauseFor(rival, isInOrder ? MAX_DELAY_MILLIS : 2_000)));
        stalls.add(new Stall("read", new Fault.Pause(2_200)));
    }

    @Override
    public Fault at(PortCall call) {
        if (faultsLeft == 0) {
            return NONE;
        }
        if (!stalls.isEmpty()) {
            return stalls.getFirst().verb().equals(verb(call))
                    ? stalls.removeFirst().fault()
                    : NONE;
        }
        if (streak.at(call).equals(streakFault)) {
            streakLength++;
            return streakFault;
        }
        // A crash would reset the solution's count of failures.
        Fault fault = isInStreak()
                ? NONE
                : Faults.sometimes(schedule, permille.applyAsInt(call), kinds).at(call);
        faultsLeft -= fault.equals(NONE) ? 0 : 1;
        return fault;
    }

    private boolean isInStreak() {
        return streakLength > 0 && streakLength < STREAK;
    }

    /** Gives a streak time to finish, stops the faults, and waits for the delayed ones. */
    void end(Site site, Situation longStreak) {
        site.world().runUntil(() -> !isInStreak(), 150_000);
        longStreak.reachedIf(streakLength >= 64);
        faultsLeft = 0;
        site.runFor(MAX_DELAY_MILLIS);
    }
}
