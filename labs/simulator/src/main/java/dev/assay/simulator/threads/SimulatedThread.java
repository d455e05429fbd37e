package dev.assay.simulator.threads;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.junit.RunningTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Replaces {@link Thread}. It does not extend that class, so it cannot start a real thread. Priorities have no effect. */
@SuppressWarnings("this-escape") // only the map of thread-local values is touched
public class SimulatedThread extends SimulatedObject implements Runnable {
    private static final int MAX_SHOWN_CHARS = 40;
    private static final int MAX_NANOS = 999_999;

    /** Null until it is started. */
    ScheduledThread scheduled;

    boolean isInterrupted;
    boolean isVirtual;

    // The library finds these three fields by their names.
    Object parkBlocker;
    Map<Long, SimulatedThreadLocal.Entry<?>> threadLocals;
    Object inheritableThreadLocals;

    private final long id;
    private final Runnable task;
    private String name;
    private boolean isDaemon;
    private int priority = Thread.NORM_PRIORITY;
    private UncaughtExceptionHandler handler;

    /** Replaces {@link Thread.UncaughtExceptionHandler}. */
    public interface UncaughtExceptionHandler {
        void uncaughtException(SimulatedThread thread, Throwable thrown);
    }

    /** The test's own thread. */
    SimulatedThread(ScheduledThread main) {
        scheduled = main;
        id = 1;
        task = null;
        name = "main";
    }

    public SimulatedThread() {
        this(null, null, nextName());
    }

    public SimulatedThread(Runnable task) {
        this(null, task, nextName());
    }

    public SimulatedThread(String name) {
        this(null, null, name);
    }

    public SimulatedThread(Runnable task, String name) {
        this(null, task, name);
    }

    public SimulatedThread(SimulatedThreadGroup group, Runnable task, String name) {
        this(group, task, name, 0);
    }

    public SimulatedThread(SimulatedThreadGroup group, Runnable task, String name, long stackSize) {
        this(group, task, name, stackSize, true);
    }

    public SimulatedThread(SimulatedThreadGroup group, Runnable task, String name, long stackSize, boolean inherits) {
        SimulatedThread parent = currentThread();
        this.name = Objects.requireNonNull(name, "'name' is null");
        this.task = task;
        id = ++Scheduler.active.library.threadIds;
        isDaemon = parent.isDaemon;
        priority = parent.priority;
        if (inherits) {
            List.copyOf(SimulatedThreadLocal.entries(parent).values()).forEach(entry -> entry.passTo(this));
        }
    }

    static String nextName() {
        Fuel.charge(50, 50);
        return "Thread-" + Scheduler.active.library.unnamedThreads++;
    }

    public static SimulatedThread currentThread() {
        return Scheduler.active.current.object;
    }

    public static SimulatedThreadBuilder.OfPlatform ofPlatform() {
        return new ThreadSettings(false);
    }

    public static SimulatedThreadBuilder.OfVirtual ofVirtual() {
        return new ThreadSettings(true);
    }

    public static SimulatedThread startVirtualThread(Runnable task) {
        return ofVirtual().start(task);
    }

    public void start() {
        launch(this);
    }

    static void launch(SimulatedThread thread) {
        if (thread.scheduled != null) {
            throw new IllegalThreadStateException();
        }
        thread.scheduled = Scheduler.active.start(thread);
        Scheduler.active.point(false);
    }

    @Override
    public void run() {
        if (task != null) {
            int outside = Fuel.enter(1);
            task.run();
            Fuel.restore(outside);
        }
    }

    /** The whole life of a thread. Only exhaustion escapes from it. */
    static void execute(SimulatedThread thread) {
        Runnable body = thread;
        try {
            body.run();
        } catch (Throwable thrown) {
            Fuel.caught(thrown, 0);
            try {
                thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
            } catch (Throwable fromHandler) {
                Fuel.caught(fromHandler, 0);
                Scheduler.active.ended(fromHandler);
            }
        }
        Fuel.check();
        Scheduler.active.point(false);
    }

    @SuppressWarnings("NamedLikeContextualKeyword") // the name is the JDK's
    public static void yield() {
        Scheduler.active.poll();
    }

    public static void onSpinWait() {
        Scheduler.active.poll();
    }

    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        sleep(Duration.ofNanos(toNanos(millis, nanos)));
    }

    public static void sleep(Duration duration) throws InterruptedException {
        Scheduler.active.point(false);
        checkInterrupt();
        if (duration.isPositive()) {
            Scheduler.active.block(ScheduledThread.Wait.SLEEP, TimeUnit.NANOSECONDS.convert(duration));
            checkInterrupt();
        }
    }

    static long toNanos(long millis, int nanos) {
        if (millis < 0 || nanos < 0 || nanos > MAX_NANOS) {
            throw new IllegalArgumentException(
                    millis < 0 ? "timeout value is negative" : "nanosecond timeout value out of range");
        }
        return Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Long.MAX_VALUE - nanos) + nanos;
    }

    public final void join() throws InterruptedException {
        join(0, 0);
    }

    public final void join(long millis) throws InterruptedException {
        join(millis, 0);
    }

    public final void join(long millis, int nanos) throws InterruptedException {
        long timeout = toNanos(millis, nanos);
        awaitEnd(timeout == 0 ? Scheduler.FOREVER : timeout);
    }

    public final boolean join(Duration duration) throws InterruptedException {
        if (scheduled == null) {
            throw new IllegalThreadStateException("Thread not started");
        }
        awaitEnd(TimeUnit.NANOSECONDS.convert(duration));
        return hasEnded();
    }

    private void awaitEnd(long nanos) throws InterruptedException {
        Scheduler run = Scheduler.active;
        if (isAlive() && nanos > 0) {
            checkInterrupt();
            run.current.joined = scheduled;
            scheduled.joiners.add(run.current);
            run.block(ScheduledThread.Wait.JOIN, nanos);
            scheduled.joiners.remove(run.current);
            if (!hasEnded()) {
                checkInterrupt();
            }
        }
    }

    public final boolean isAlive() {
        Scheduler.active.point(false);
        return scheduled != null && !hasEnded();
    }

    private boolean hasEnded() {
        if (scheduled.hasEnded) {
            Scheduler.active.current.clock.join(scheduled.clock);
        }
        return scheduled.hasEnded;
    }

    public Thread.State getState() {
        if (!isAlive()) {
            return scheduled == null ? Thread.State.NEW : Thread.State.TERMINATED;
        }
        return switch (scheduled.wait) {
            case null -> Thread.State.RUNNABLE;
            case MONITOR -> Thread.State.BLOCKED;
            case SLEEP -> Thread.State.TIMED_WAITING;
            default -> scheduled.deadlineNanos == Scheduler.FOREVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
        };
    }

    public void interrupt() {
        Hooks.atomic(this, 0, false, true);
        isInterrupted = true;
        if (scheduled != null && scheduled.wait != ScheduledThread.Wait.MONITOR) {
            Scheduler.active.wake(scheduled);
        }
    }

    public boolean isInterrupted() {
        Hooks.atomic(this, 0, true, false);
        return isInterrupted;
    }

    public static boolean interrupted() {
        Scheduler.active.libraryPoint();
        return clearInterrupt();
    }

    private static boolean clearInterrupt() {
        SimulatedThread self = currentThread();
        boolean wasInterrupted = self.isInterrupted;
        self.isInterrupted = false;
        Hooks.ordered(self, 0, wasInterrupted, false);
        return wasInterrupted;
    }

    /** This is not a scheduling point, so the caller may block next without missing a wake-up. */
    static void checkInterrupt() throws InterruptedException {
        if (clearInterrupt()) {
            throw new InterruptedException();
        }
    }

    public static boolean holdsLock(Object object) {
        return Monitor.of(object).owner == Scheduler.active.current;
    }

    public final String getName() {
        return name;
    }

    public final void setName(String name) {
        this.name = Objects.requireNonNull(name, "name cannot be null");
        if (scheduled != null) {
            scheduled.clock.name = shownName();
        }
    }

    final String shownName() {
        return name.isEmpty() ? "thread #" + id : name.substring(0, Math.min(name.length(), MAX_SHOWN_CHARS));
    }

    public long getId() {
        return id;
    }

    public final long threadId() {
        return id;
    }

    public final boolean isVirtual() {
        return isVirtual;
    }

    public final boolean isDaemon() {
        return isDaemon || isVirtual;
    }

    public final void setDaemon(boolean isOn) {
        if (scheduled != null && !scheduled.hasEnded) {
            throw new IllegalThreadStateException();
        }
        isDaemon = isOn;
    }

    public final int getPriority() {
        return priority;
    }

    public final void setPriority(int priority) {
        if (priority < Thread.MIN_PRIORITY || priority > Thread.MAX_PRIORITY) {
            throw new IllegalArgumentException();
        }
        this.priority = priority;
    }

    public UncaughtExceptionHandler getUncaughtExceptionHandler() {
        return handler != null ? handler : (_, thrown) -> Scheduler.active.ended(thrown);
    }

    public void setUncaughtExceptionHandler(UncaughtExceptionHandler handler) {
        this.handler = handler;
    }

    public final SimulatedThreadGroup getThreadGroup() {
        return new SimulatedThreadGroup(true);
    }

    public ClassLoader getContextClassLoader() {
        return RunningTest.loader();
    }

    /** Only the library calls this, and nothing depends on it. */
    public void setContextClassLoader(ClassLoader loader) {}

    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }

    @Override
    public String toString() {
        Fuel.array(name.length(), Character.BYTES);
        return "Thread[#" + id + "," + name + "," + priority + ",main]";
    }
}
