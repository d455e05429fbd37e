package dev.assay.simulator.threads;

import dev.assay.simulator.fuel.Monitors;
import dev.assay.simulator.races.Shadow;
import dev.assay.simulator.races.Site;
import java.lang.reflect.Array;

/** What rewritten code calls before it touches shared memory. Fields are named {@code package/Type.name}. */
public final class Hooks {
    private static final int LOOPS_PER_TURN = 2_000;

    private static final int MAX_RANGE = 64;

    private Hooks() {}

    /** The submission or a test has come to a place; see {@link Site#parse}. */
    public static void at(String site) {
        ScheduledThread thread = Scheduler.active.current;
        thread.site = site;
        thread.isNewCall = true;
    }

    /** A pool's thread has finished a task. */
    public static void idle() {
        Scheduler.active.current.site = Site.LIBRARY;
        Scheduler.active.current.isNewCall = false;
    }

    public static void loop() {
        Scheduler run = Scheduler.active;
        if (++run.loops % LOOPS_PER_TURN == 0) {
            run.endTurn();
        }
    }

    public static void usesStatics() {
        Scheduler.active.usedStatics = true;
    }

    public static void beginInitializer() {
        Scheduler.active.initializers++;
    }

    public static void endInitializer() {
        Scheduler.active.initializers--;
    }

    /** A plain field. The object is null for a static one. */
    public static void field(Object object, String name, boolean isWrite) {
        Scheduler run = Scheduler.active;
        if (isChecked(run, isWrite)) {
            record(run, name, isWrite);
            run.races.field(run.current.clock, object, name, isWrite, run.current.site);
        }
    }

    public static void volatileField(Object object, String name, boolean isWrite) {
        Scheduler run = Scheduler.active;
        if (run.hasStartedThreads()) {
            run.point(false);
            record(run, name, isWrite);
            run.races.volatileField(run.current.clock, object, name, isWrite);
        }
    }

    public static void element(Object array, int index, boolean isWrite) {
        Scheduler run = Scheduler.active;
        if (array != null && isChecked(run, isWrite)) {
            record(run, "an array element", isWrite);
            run.races.element(run.current.clock, array, index, isWrite, run.current.site);
        }
    }

    /** The elements from one index up to another, exclusive. Of a long range, only the start is checked. */
    public static void range(Object array, int from, int to, boolean isWrite) {
        if (array != null && array.getClass().isArray() && from >= 0 && Scheduler.active.isConcurrent()) {
            for (int index = from; index < Math.min(to, Array.getLength(array)) && index - from < MAX_RANGE; index++) {
                element(array, index, isWrite);
            }
        }
    }

    /** A {@code StringBuilder} or {@code StringBuffer} was loaded from a field, so it may be shared. */
    public static void watch(Object builder) {
        if (builder != null && Scheduler.active.isConcurrent()) {
            Scheduler.active.races.watch(builder);
        }
    }

    /** A call to a {@code StringBuilder}, or to a {@code StringBuffer}, which takes its monitor. */
    public static void call(Object builder, boolean isWrite) {
        Scheduler run = Scheduler.active;
        if (builder instanceof StringBuffer && run.isConcurrent() && run.races.isWatched(builder)) {
            Monitors.enter(builder);
            Monitors.exit(builder);
        } else if (builder instanceof StringBuilder && run.isConcurrent()) {
            run.races.call(run.current.clock, builder, isWrite, run.current.site);
        }
    }

    /** Between {@code StampedLock.tryOptimisticRead} and {@code validate}, reads may race. */
    public static void optimistic(boolean begins) {
        Scheduler.active.current.readsOptimistically = begins;
    }

    /** An atomic operation in the library. The position matters only for an array. */
    public static void atomic(Object object, long position, boolean reads, boolean writes) {
        Scheduler.active.libraryPoint();
        ordered(object, position, reads, writes);
    }

    /** An access in the library that fences order. It is not a scheduling point. */
    public static void ordered(Object object, long position, boolean reads, boolean writes) {
        Scheduler run = Scheduler.active;
        if (object != null && run.isConcurrent()) {
            Shadow shadow = object.getClass().isArray()
                    ? run.races.shadows.ofElement(object, position)
                    : run.races.shadows.of(object);
            if (reads) {
                run.current.clock.acquire(shadow);
            }
            if (writes) {
                run.current.clock.release(shadow);
            }
        }
    }

    /** The current thread has taken an exclusive lock of the library, or has released it if the thread is null. */
    public static void owner(Object lock, Object thread) {
        Monitor.of(lock).setOwner(thread == null ? null : Scheduler.active.current);
    }

    /** In place of a static field of the library. */
    public static Object perRun(Class<?> type, String name) throws ReflectiveOperationException {
        return Scheduler.active.library.value(type, name);
    }

    private static boolean isChecked(Scheduler run, boolean isWrite) {
        if (!run.isConcurrent()) {
            return false;
        }
        boolean mayRace = !isWrite && run.current.readsOptimistically;
        if (mayRace || (run.policy == RacePolicy.ADVICE && !Site.isTest(run.current.site))) {
            run.point(!isWrite && !run.current.isNewCall);
        }
        return !mayRace;
    }

    private static void record(Scheduler run, String name, boolean isWrite) {
        // A test's own lists and arrays would only lengthen the trace.
        if (run.isRecording()
                && !(Site.isTest(run.current.site) && (name.startsWith("java/") || !name.contains(".")))) {
            String callee = Site.parse(run.current.site).callee();
            run.record(
                    callee.isEmpty()
                            ? (isWrite ? "writes " : "reads ") + name.substring(name.lastIndexOf('.') + 1)
                            : "calls " + callee);
        }
    }
}
