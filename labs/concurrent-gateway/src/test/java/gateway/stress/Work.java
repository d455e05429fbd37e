package gateway.stress;

import gateway.stress.Scenario.Span;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A task or a load of a {@link Scenario}. It runs at most once, and records when. */
public final class Work implements Runnable {
    private final Scenario scenario;
    private final String kind;
    private final String name;
    private final int slots;
    private final boolean fails;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private volatile Span span;

    /** What failing work throws. */
    @SuppressWarnings("OverrideThrowableToString") // Timelines show it without its class name.
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Failure(String name) {
            super(name, null, false, false);
        }

        @Override
        public String toString() {
            return "failure of " + getMessage();
        }
    }

    Work(Scenario scenario, String kind, String name, int slots, boolean fails) {
        this.scenario = scenario;
        this.kind = kind;
        this.name = name;
        this.slots = slots;
        this.fails = fails;
    }

    @Override
    public void run() {
        long start = scenario.now();
        if (hasBegun.getAndSet(true)) {
            throw scenario.callbacks()
                    .violation("[shown] A task or a load that was requested once ran twice.\nIt was the " + this + ".");
        }
        try {
            scenario.sleepUntil(start / Scenario.SLOT_NANOS + slots);
        } catch (InterruptedException e) {
            throw scenario.callbacks().violation("[shown] A task or a load was interrupted.\nIt was the " + this + ".");
        }
        span = new Span(Thread.currentThread().getName(), start, scenario.now());
        if (fails) {
            throw new Failure(name);
        }
    }

    /** Runs as a load, whose value is its name. */
    String load() {
        run();
        return name;
    }

    String name() {
        return name;
    }

    boolean fails() {
        return fails;
    }

    boolean hasBegun() {
        return hasBegun.get();
    }

    /** Empty until it has ended. */
    Optional<Span> span() {
        return Optional.ofNullable(span);
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
