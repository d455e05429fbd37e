package gateway.stress;

import gateway.open.Call;
import gateway.open.Callbacks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs random calls in a few threads, and records when each began and ended. Calls begin and slow work ends only at
 * multiples of {@link #SLOT_MILLIS}, so that they compete. Recording uses no synchronization, which could hide a race.
 *
 * <p>Each test runs a small scenario on a new object, and then a wide one, with more choices, from any {@link StartingState}.
 * Released traces replay the small one, so its draws and its synchronization must not change. Nor must the length of a
 * test's field initializers: the seed of a {@code new Random()} depends on the instructions so far, which a method pays in advance.
 *
 * <p>When a graded test fails, its report has the line of the message that starts with {@code [shown]}.
 *
 * <p>The scenario tests avoid enums and static variables, because Assay would reload all classes for every schedule.
 */
public final class Scenario {
    static final long SLOT_MILLIS = 200;
    static final long SLOT_NANOS = SLOT_MILLIS * 1_000_000;

    /** What the handout means by "at once". */
    static final long TOLERANCE_NANOS = 50_000_000;

    /** A call to make. After the run, {@code check} receives its result and tells the model about it. */
    record Operation(Supplier<String> text, Callable<Object> action, Consumer<Completed> check) {}

    /** Where and when something ran, in nanoseconds since the scenario began. */
    record Span(String thread, long start, long end) {}

    /** A call that has ended. Its result is a value, null for a void method, or an exception that the contract names. */
    record Completed(Operation operation, Span span, Object result) {
        long start() {
            return span.start();
        }

        long end() {
            return span.end();
        }

        /** The latest time of a step that the call must take at once. */
        long soon() {
            return Math.min(end(), start() + TOLERANCE_NANOS);
        }

        String name() {
            return operation.text().get();
        }

        String outcome() {
            if (result instanceof ExecutionException failure) {
                return "throws ExecutionException (" + failure.getCause() + ")";
            }
            if (result instanceof Exception thrown) {
                return "throws " + thrown.getClass().getSimpleName();
            }
            return result == null ? "returns" : "returns " + result;
        }

        @Override
        public String toString() {
            return name() + " in " + span.thread() + " " + outcome();
        }
    }

    private record Planned(int slot, Operation operation) {}

    private record Line(long nanos, String thread, String text) {}

    private final SplittableRandom random;
    private final Supplier<String> setup;
    private final long originNanos = System.nanoTime();
    private final List<List<Planned>> scripts = new ArrayList<>();
    private final List<Completed> calls = new ArrayList<>();
    private final List<Work> works = new ArrayList<>();
    private final List<Line> interrupts = new ArrayList<>();
    private final Callbacks callbacks = new Callbacks();

    Scenario(SplittableRandom random, Supplier<String> setup) {
        this.random = random;
        this.setup = setup;
    }

    /** Runs a longer scenario in some schedules. Call it last in a test, so that older traces of the test still replay. */
    public static void oneIn(int schedules, Call.Action scenario) throws Exception {
        if (new Random().nextInt(schedules) == 0) {
            scenario.run();
        }
    }

    /** A second, or sometimes 11, to outlast a made-up timeout. Several threads may poll for that long. */
    public static long longWaitMillis(Random random) {
        return random.nextInt(4) == 0 ? 11_000 : 1_000;
    }

    /** An equal string that is another object, as a name from a network request would be. */
    static String copyOf(String name) {
        return String.valueOf(name.toCharArray());
    }

    /** Whether a call returns rather than being interrupted. */
    public static boolean completes(Call.Action action) throws Exception {
        try {
            action.run();
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    Callbacks callbacks() {
        return callbacks;
    }

    long now() {
        return System.nanoTime() - originNanos;
    }

    /** Creates a task or a load that takes this many slots. */
    Work work(String kind, String name, int slots, boolean fails) {
        Work work = new Work(this, kind, name, slots, fails);
        works.add(work);
        return work;
    }

    List<Work> works() {
        return works;
    }

    /** Makes a call in the test's own thread. */
    void call(Operation operation) throws Exception {
        calls.add(perform(operation));
    }

    /** Plans a thread that makes this many calls, each as early as possible from a random slot below {@code slots}. */
    void addThread(int length, int slots, Supplier<Operation> operations) {
        List<Planned> script = new ArrayList<>();
        int slot = random.nextInt(slots);
        for (int i = 0; i < length; i++) {
            script.add(new Planned(slot, operations.get()));
            slot += slot + 1 < slots && random.nextInt(3) == 0 ? 1 : 0;
        }
        scripts.add(script);
    }

    /** Plans a thread that makes this many calls in a row from the given slot. */
    void addThreadAt(int slot, int length, Supplier<Operation> operations) {
        List<Planned> script = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            script.add(new Planned(slot, operations.get()));
        }
        scripts.add(script);
    }

    /** Runs the planned threads to their end. */
    void run() throws Exception {
        for (Call<List<Completed>> thread : start()) {
            calls.addAll(thread.result());
        }
    }

    /** Also makes a call in one more thread, and interrupts it a slot later if it {@code mayBeInterrupted} then. */
    void runAndInterrupt(Operation operation, BooleanSupplier mayBeInterrupted) throws Exception {
        int slot = random.nextInt(2);
        List<Call<List<Completed>>> threads = start();
        Call<List<Completed>> victim = start(List.of(new Planned(slot, operation)));
        sleepUntil(slot + 1);
        boolean interrupting = mayBeInterrupted.getAsBoolean();
        long time = now();
        if (interrupting) {
            victim.interrupt();
        }
        Completed call = victim.result().getFirst();
        calls.add(call);
        for (Call<List<Completed>> thread : threads) {
            calls.addAll(thread.result());
        }
        if (interrupting && time < call.end()) {
            interrupts.add(new Line(time, call.span().thread(), "is interrupted"));
            require(
                    call.end() - time <= TOLERANCE_NANOS,
                    call,
                    "[shown] A call kept waiting after its thread was interrupted.");
        }
    }

    /** Passes every call to its check, once no thread is running. */
    void checkCalls() {
        callbacks.assertNoViolation();
        for (Completed call : calls) {
            if (call.result() instanceof InterruptedException) {
                require(
                        interrupts.stream()
                                .anyMatch(one -> one.thread().equals(call.span().thread())),
                        call,
                        "[shown] A call threw InterruptedException although the test had not interrupted its thread.");
            }
            call.operation().check().accept(call);
        }
    }

    void require(boolean condition, Completed call, String statement) {
        if (!condition) {
            throw failure(statement + "\n" + call + ".", call.end());
        }
    }

    /** The error for a violation, with everything that began up to that time. */
    AssertionError failure(String violation, long nanos) {
        List<Line> lines = new ArrayList<>(interrupts);
        List<Span> spans = new ArrayList<>();
        calls.forEach(call -> spans.add(call.span()));
        works.forEach(work -> work.span().ifPresent(spans::add));
        for (Completed call : calls) {
            if (call.start() <= nanos) {
                describe(lines, spans, call.span(), call.name(), call.outcome());
            }
        }
        for (Work work : works) {
            work.span()
                    .filter(span -> span.start() <= nanos)
                    .ifPresent(span -> describe(lines, spans, span, work.toString(), work.fails() ? "fails" : "ends"));
        }
        lines.sort(Comparator.comparingLong(Line::nanos));
        StringBuilder text = new StringBuilder(violation + "\nWith " + setup.get() + ", this happened in order:");
        for (Line line : lines) {
            text.append("\n  " + line.nanos() / 1_000_000 + " ms " + line.thread() + ": " + line.text());
        }
        return new AssertionError(text.toString());
    }

    /** Something takes two lines only if something else began or ended during it. */
    private static void describe(List<Line> lines, List<Span> all, Span span, String name, String outcome) {
        boolean isAlone = span.end() - span.start() <= TOLERANCE_NANOS
                && all.stream().noneMatch(other -> isInside(other.start(), span) || isInside(other.end(), span));
        if (!isAlone) {
            lines.add(new Line(span.start(), span.thread(), name + " begins"));
        }
        lines.add(new Line(span.end(), span.thread(), name + " " + outcome));
    }

    private static boolean isInside(long nanos, Span span) {
        return span.start() < nanos && nanos < span.end();
    }

    void sleepUntil(long slot) throws InterruptedException {
        long nanos = slot * SLOT_NANOS - now();
        if (nanos > 0) {
            Thread.sleep(Duration.ofNanos(nanos));
        }
    }

    private List<Call<List<Completed>>> start() {
        List<Call<List<Completed>>> threads = new ArrayList<>();
        for (List<Planned> script : scripts) {
            threads.add(start(List.copyOf(script)));
        }
        return threads;
    }

    private Call<List<Completed>> start(List<Planned> script) {
        return Call.start(() -> {
            List<Completed> completed = new ArrayList<>();
            for (Planned planned : script) {
                sleepUntil(planned.slot());
                completed.add(perform(planned.operation()));
            }
            return completed;
        });
    }

    private Completed perform(Operation operation) throws Exception {
        String thread = Thread.currentThread().getName();
        long start = now();
        Object result;
        try {
            result = operation.action().call();
        } catch (InterruptedException | ExecutionException | RejectedExecutionException e) {
            result = e;
        }
        return new Completed(operation, new Span(thread, start, now()), result);
    }
}
