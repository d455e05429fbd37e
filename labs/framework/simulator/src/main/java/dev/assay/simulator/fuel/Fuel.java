package dev.assay.simulator.fuel;

import dev.assay.simulator.fuel.Exhausted.Kind;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Counts the work, the memory and the depth of calls of student code. Rewritten code calls {@link #enter} at the start
 * of a method and {@link #charge} at the start of every other basic block. When something is used up, that call and
 * every later one throws, until the next {@link #refill}: catching the error gains nothing. The counts depend on
 * nothing but the code that runs, so an endless loop gets the same verdict on every machine, under every compiler and
 * collector.
 *
 * <p>Static, because rewritten code must reach it from anywhere, and not synchronized, because student code is
 * single-threaded everywhere.
 */
public final class Fuel {
    /** Nested calls of student and library code. The stack of the thread that runs students is sized after it. */
    public static final int DEEPEST = Integer.getInteger("assay.depth", 9_000);
    /** Bytes that student code may allocate, garbage included, when nobody says otherwise. Well below the heap. */
    public static final long DEFAULT_BYTES = 256L << 20;

    /** Making and clearing so many bytes is as much work as one step. */
    public static final int BYTES_A_STEP = 32;

    /** What entering an exception handler costs: filling in a stack trace is the dearest thing a single step can do. */
    private static final int HANDLER_STEPS = 1_500;
    /** What the JDK does to say which index is out of which bounds. */
    private static final int BOUNDS_STEPS = 20_000;
    /** An exception that the JVM makes is paid for where it is caught. */
    private static final int HANDLER_BYTES = 1_000;
    private static final int MAX_DISCOUNTED_STEPS = 20_000;
    private static final Pattern HASH_OR_TIME = Pattern.compile("%[^a-zA-Z%]*+[hHtT]");
    private static final int BULK_SHIFT = Integer.numberOfTrailingZeros(BYTES_A_STEP / Integer.BYTES);
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final long UNLIMITED = Long.MAX_VALUE / 2;
    /** What a class of the library may take to initialise itself; they need far less. */
    private static final long ALLOWANCE = 100_000_000;
    private static final long TRIPPED = Long.MIN_VALUE / 2;

    private static final Exhausted OUT_OF_FUEL = new Exhausted(Kind.FUEL);
    private static final Exhausted OUT_OF_MEMORY = new Exhausted(Kind.MEMORY);
    private static final Exhausted TOO_DEEP = new Exhausted(Kind.DEPTH);
    private static final Exhausted DEADLOCKED = new Exhausted(Kind.DEADLOCK);
    private static final Exhausted TRAPPED = new Exhausted(Kind.FORBIDDEN);

    /** A flag that the JIT treats as a constant. Its target changes with the first sample; see {@link #overdrawn}. */
    private static final MutableCallSite SAMPLING = new MutableCallSite(MethodType.methodType(void.class));

    /** A {@link CallWatch} makes an endless loop several times slower, so it is off where nobody reads its result. */
    private static final boolean WATCHES_CALLS = !Boolean.getBoolean("assay.skipCallWatch");

    private static final MethodHandle NOT_YET = SAMPLING.getTarget();
    private static final CostProfile STEPS = new CostProfile();
    private static final CostProfile BYTES = new CostProfile();

    /** How deep the calls are now. Public for rewritten code, which restores it where a method returns. */
    public static int depth;

    /** Bulk work costs a step for two to the power of this many elements, of four bytes each. */
    static int elementShift = BULK_SHIFT;

    private static long budget = UNLIMITED;
    private static long refilled = UNLIMITED;
    private static long left = UNLIMITED;
    private static long byteBudget = UNLIMITED;
    private static long bytesLeft = UNLIMITED;
    /** What remains besides {@link #left}. It is held back so that a charge notices when a sample is due. */
    private static long held;
    private static long bytesHeld;
    private static boolean isPaused;
    private static int checks;
    /** Null until the first sample of the steps. */
    private static CallWatch watch;
    /** Null if only the budget limits memory. */
    private static HeapLimit heapLimit;

    private static long spentAtTrip;
    private static long spentBefore;
    private static Exhausted tripped;
    private static String place = "";
    private static String recursion = "";

    private Fuel() {}

    // ------------------------------------------------------------------ called by rewritten code

    /** One step of student code. */
    public static void tick() {
        charge(1);
    }

    /** A basic block of this many steps begins. */
    public static void charge(int steps) {
        long rest = left - steps;
        left = rest;
        if (rest < 0) {
            overdrawn();
        }
    }

    /**
     * A basic block begins that also allocates objects.
     *
     * @param steps how many steps it takes, one for {@link #BYTES_A_STEP} bytes among them
     * @param bytes how many bytes the objects take
     */
    public static void charge(int steps, int bytes) {
        long rest = left - steps;
        long room = bytesLeft - bytes;
        left = rest;
        bytesLeft = room;
        if ((rest | room) < 0) {
            observe();
        }
    }

    /**
     * A method begins, and with it its first basic block.
     *
     * @return the depth outside the method, which the method puts back when it returns
     */
    public static int enter(int steps) {
        int outside = depth;
        depth = outside + 1;
        if (outside >= DEEPEST) {
            throw trip(TOO_DEEP);
        }
        charge(steps);
        return outside;
    }

    /** Like {@link #charge(int)}, for a price that may exceed an {@code int}; at least 0. */
    static void chargeLarge(long steps) {
        if ((left -= Math.min(steps, UNLIMITED / 2)) < 0) {
            observe();
        }
    }

    /** An array is about to be made. A negative length is left to the JVM's own complaint. */
    public static void array(int length, int elementBytes) {
        allocate(ARRAY_HEADER_BYTES + (long) Math.max(length, 0) * elementBytes);
    }

    /** An array of arrays is about to be made, of as many innermost elements as the lengths' product. */
    public static void arrays(long elements, int elementBytes) {
        allocate(ARRAY_HEADER_BYTES + elements * elementBytes);
    }

    /** One more dimension: the product, cut off where any budget would be spent. */
    public static long times(long elements, int length) {
        return Math.min(elements * Math.max(length, 1), 1L << 31);
    }

    /** Returns bytes to the memory budget that are known to be garbage. */
    static void release(long bytes) {
        bytesLeft = Math.min(byteBudget - bytesHeld, bytesLeft + bytes);
    }

    /** Student code allocates this many bytes, at least 0. */
    public static void allocate(long bytes) {
        if ((bytesLeft -= bytes) < 0) {
            observe();
        }
        if ((left -= bytes >> (elementShift + 2)) < 0) {
            observe();
        }
    }

    /**
     * An exception handler begins, of a method outside of which the depth was {@code outside}. Whatever ran out stays
     * run out, and what the JVM itself ran out of counts too.
     */
    public static void caught(Throwable thrown, int outside) {
        depth = outside + 1;
        if (tripped != null) {
            throw tripped;
        }
        if (thrown instanceof StackOverflowError) {
            throw trip(TOO_DEEP);
        }
        if (thrown instanceof OutOfMemoryError) {
            throw trip(OUT_OF_MEMORY);
        }
        if (thrown instanceof AssertionError verdict && Uncatchable.skipsHandler(verdict)) {
            throw verdict;
        }
        boolean saysBounds =
                thrown instanceof IndexOutOfBoundsException && !(thrown instanceof ArrayIndexOutOfBoundsException);
        charge(
                (saysBounds ? BOUNDS_STEPS : HANDLER_STEPS) + HANDLER_BYTES / BYTES_A_STEP,
                HANDLER_BYTES);
    }

    // ------------------------------------------------------------------ called by trusted code

    /**
     * Called by trusted code whenever student code has returned to it, for the student may have caught the error.
     *
     * @throws Exhausted if a budget has been exceeded since the last {@link #refill}
     */
    public static void check() {
        checks++;
        if (tripped != null) {
            throw tripped;
        }
    }

    /**
     * Gives student code a fresh budget, and forgets that an earlier one was spent.
     *
     * @param steps how many steps there are, at least 1
     */
    public static void refill(long steps) {
        refill(steps, DEFAULT_BYTES);
    }

    /**
     * Gives student code fresh budgets, and forgets that earlier ones were spent.
     *
     * @param steps how many steps there are, at least 1
     * @param bytes how many bytes may be allocated, garbage included, at least 1
     */
    public static void refill(long steps, long bytes) {
        spentBefore += spent();
        budget = steps;
        refilled = steps;
        isPaused = false;
        restartSteps(steps);
        tripped = null;
        place = "";
        recursion = "";
        depth = 0;
        ObjectMethods.restart();
        Chance.restart(0);
        Statics.restart();
        Statics.forgetSnapshots();
        refillMemory(bytes);
    }

    /** Stops student code once it has spent so many steps since the last {@link #refill}, or what it got then and the extra. */
    public static void limitTo(long steps, long extra) {
        if (tripped == null) {
            long allowed = Math.min(steps, refilled + extra);
            if (allowed != budget) {
                restartSteps(left + held + allowed - budget);
            }
            budget = allowed;
        }
    }

    /** Repeats the last {@link #refill} with the same number of steps. */
    public static void renew() {
        refill(refilled);
    }

    /** A fresh memory budget alone: what student code held so far has been dropped (a new schedule begins). */
    public static void refillMemory(long bytes) {
        byteBudget = bytes;
        heapLimit = null;
        BYTES.restart(bytes);
        holdBytes(bytes);
    }

    /** Until the next refill, treats a heap clearly above this limit as full. */
    public static void limitHeap(HeapLimit limit) {
        heapLimit = limit;
        holdBytes(bytesLeft + bytesHeld);
    }

    /** How many steps have been spent since the last {@link #refill}. */
    public static long spent() {
        return tripped == null ? budget - left - held : spentAtTrip;
    }

    /** How many steps have been spent since the process began. */
    public static long spentInAll() {
        return spentBefore + spent();
    }

    /** How many bytes have been allocated since the last refill; more than the budget when that was exceeded. */
    public static long allocated() {
        return byteBudget - bytesLeft - bytesHeld;
    }

    /** Whether a budget has been exceeded since the last {@link #refill}. */
    public static boolean tripped() {
        return tripped != null;
    }

    /** Whether the steps or the bytes have run out. Unlike a full heap, that happens at the same place in every run. */
    public static boolean isOverdrawn() {
        return cause() == Kind.FUEL || (cause() == Kind.MEMORY && bytesLeft + bytesHeld < 0);
    }

    /** Sets whether copying or allocating costs a step for each element, so that it shows in a measurement of growth. */
    public static void countEachElement(boolean isEach) {
        elementShift = isEach ? 0 : BULK_SHIFT;
    }

    /** What was used up first, or null. */
    public static Kind cause() {
        return tripped == null ? null : tripped.kind();
    }

    /** The line of student code where a budget was exceeded, {@code raft/RaftServer.java:42}, or an empty string. */
    public static String place() {
        return place;
    }

    /** The student's most expensive line, if the steps or the bytes have run out and the submission used some. */
    public static Optional<CostProfile.Hotspot> hotspot() {
        return isOverdrawn() ? (cause() == Kind.FUEL ? STEPS : BYTES).hotspot() : Optional.empty();
    }

    /** Whether a budget is nearly used up, so that the simulator should report each event to {@link #count}. */
    public static boolean countsEvents() {
        return STEPS.isNearEnd() || BYTES.isNearEnd();
    }

    /** Counts an event for {@link #stall}. */
    public static void count(Traffic.Event event) {
        STEPS.count(event);
        BYTES.count(event);
    }

    /** What kept repeating, if very many short events have used up the steps or the bytes. */
    public static Optional<Traffic> stall() {
        return isOverdrawn() ? (cause() == Kind.FUEL ? STEPS : BYTES).stall() : Optional.empty();
    }

    /** Runs work that is known to take so many steps, and finds the student's most expensive line in it. For the grader only. */
    public static Optional<CostProfile.Hotspot> profile(long steps, Runnable work) {
        STEPS.focus(left + held, steps);
        watch = null;
        holdSteps(left + held);
        work.run();
        check();
        STEPS.advance(0);
        Optional<CostProfile.Hotspot> found = STEPS.hotspot();
        restartSteps(left + held);
        return found;
    }

    /** Whether the last steps went into one call to student code or into many. */
    public static CostProfile.Ending ending() {
        return watch == null ? CostProfile.Ending.UNKNOWN : watch.ending();
    }

    /** The student's calls that exceeded the limit on depth, each after a line break; otherwise an empty string. */
    public static String recursion() {
        return recursion;
    }

    /** The line of student code that called us, {@code raft/RaftServer.java:42}; empty if none did. Slow. */
    public static String here() {
        return StudentLine.ofStudentCode();
    }

    /** Like {@link #here}, but empty if the reference solution called us. */
    public static String hereInSubmission() {
        return StudentLine.ofSubmission();
    }

    /**
     * Ends student code that waits while nobody is left who could wake it.
     *
     * @return never; what is thrown cannot be held by student code
     */
    public static Exhausted deadlock() {
        throw trip(DEADLOCKED);
    }

    /**
     * The trap that replaces a forbidden instruction.
     *
     * @return never; student code cannot catch what is thrown
     */
    public static Exhausted forbidden() {
        throw trip(TRAPPED);
    }

    /** Lets code run again after {@link #forbidden}, with the steps that were left then. */
    public static void leaveTrap() {
        if (cause() == Kind.FORBIDDEN) {
            tripped = null;
            place = "";
            restartSteps(budget - spentAtTrip);
        }
    }

    /** Records that this error has ended a thread of student code, unless a budget was already exceeded. */
    public static void exhaustedBy(Error error) {
        if (tripped == null) {
            spentAtTrip = spent();
            tripped = error instanceof StackOverflowError ? TOO_DEEP : OUT_OF_MEMORY;
            left = TRIPPED;
            held = 0;
        }
    }

    /** How deep student code is now; a kernel that leaves one fiber for another keeps it. */
    public static int depth() {
        return depth;
    }

    /** Puts a depth back: after an exception has left student code, or when a fiber goes on. */
    public static void restore(int kept) {
        depth = kept;
    }

    /** What is left now, to be given to {@link #settle}. */
    public static long[] mark() {
        return new long[] {left + held, bytesLeft + bytesHeld, ObjectMethods.textSteps};
    }

    /** Since the mark at least this much is to have been spent: a round price, where the true one varies. */
    public static void settle(long[] mark, long steps, long bytes) {
        if (tripped == null) {
            // The samples since the mark would vary like the true price, so they are taken again.
            STEPS.rewind(isPaused ? -1 : mark[0]);
            BYTES.rewind(isPaused ? -1 : mark[1]);
            left = Math.min(left, mark[0] - steps - held);
            bytesLeft = Math.min(bytesLeft, mark[1] - bytes - bytesHeld);
            observe();
        }
    }

    /** Refunds what has been spent since the {@link #mark}, up to so many steps and bytes, both at least 0. */
    public static void refund(long[] mark, long maxSteps, long maxBytes) {
        if (tripped == null) {
            left += Math.clamp(mark[0] - left - held, 0, maxSteps);
            STEPS.rewind(isPaused ? -1 : left + held);
            holdSteps(left + held);
            bytesLeft += Math.clamp(mark[1] - bytesLeft - bytesHeld, 0, maxBytes);
            BYTES.rewind(isPaused ? -1 : bytesLeft + bytesHeld);
            holdBytes(bytesLeft + bytesHeld);
        }
    }

    /**
     * Refunds most of what a simulated process has spent since the mark on one line of debug output. Formatting costs
     * more than a typical handler does, and would otherwise decide whether a correct solution stays within its budget.
     * The values' own code could hide work, so {@code toString} is paid in full.
     */
    public static void discountLogging(long[] mark) {
        if (tripped == null && !Statics.isInTest()) {
            left += Math.clamp(mark[0] - left - held - (ObjectMethods.textSteps - mark[2]), 0, MAX_DISCOUNTED_STEPS) * 3 / 4;
            STEPS.rewind(isPaused ? -1 : left + held);
            holdSteps(left + held);
        }
    }

    /** The same for a formatted line, unless formatting can call another method of the student's than {@code toString}. */
    public static void discountLogging(long[] mark, String format, Object... values) {
        if (callsOnlyToString(format, values)) {
            discountLogging(mark);
        }
    }

    private static boolean callsOnlyToString(String format, Object[] values) {
        return values == null || (!HASH_OR_TIME.matcher(format).find()
                && Arrays.stream(values).noneMatch(value -> value instanceof Number && StudentLine.isStudents(value.getClass())));
    }

    /** Suspends counting, for work that may happen once or never, such as a class's initialisation. */
    public static long[] pause() {
        long[] kept = {left, bytesLeft, depth, held, bytesHeld, isPaused ? 1 : 0};
        isPaused = true;
        // Also after a budget was exceeded: a class that fails to initialise would fail in all later tests.
        holdSteps(ALLOWANCE); // not without limit: an error could leave the pause open
        holdBytes(ALLOWANCE);
        depth = 0;
        return kept;
    }

    /** Ends a {@link #pause}. */
    public static void resume(long[] kept) {
        if (tripped == null || kept[0] < 0) {
            left = kept[0];
            bytesLeft = kept[1];
            depth = (int) kept[2];
            held = kept[3];
            bytesHeld = kept[4];
            isPaused = kept[5] == 1;
        }
    }

    /**
     * Like {@link #observe}, for the charge in every loop. A call that can return makes the JIT keep a loop's variables
     * in memory. This one always throws as far as the JIT knows, until {@link #observe} changes the flag and so discards
     * the compiled code. The exception is therefore never thrown.
     */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private static void overdrawn() {
        observe();
        if (SAMPLING.getTarget() == NOT_YET) {
            throw OUT_OF_FUEL;
        }
    }

    /** Takes the samples that are due, and throws if a budget is used up. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private static void observe() {
        long steps = left + held;
        // A watch sends millions of charges here, and at almost all of them no sample or limit is due.
        if (watch != null && tripped == null && !isPaused && STEPS.isBetweenSamples(steps)
                && bytesLeft > 0 && bytesHeld >= BYTES.nextPoint()) {
            watch.charged(steps, depth, checks);
            held = watch.isWatching() ? steps : STEPS.nextPoint();
            left = steps - held;
            return;
        }
        long bytes = bytesLeft + bytesHeld;
        if (tripped == null && !isPaused) {
            STEPS.advance(steps);
            BYTES.advance(bytes);
            if (STEPS.due() < CostProfile.SAMPLES && steps >= 0 && SAMPLING.getTarget() == NOT_YET) {
                SAMPLING.setTarget(MethodHandles.zero(void.class));
            }
            if (WATCHES_CALLS && !STEPS.isFocused() && STEPS.due() < CostProfile.SAMPLES && steps >= 0) {
                watch = watch == null ? new CallWatch() : watch;
                watch = STEPS.due() < CostProfile.SAMPLES / 8 ? watch.lastStage() : watch;
                watch.charged(steps, depth, checks);
            }
        }
        if ((steps | bytes) < 0 || (heapLimit != null && !isPaused && heapLimit.isClearlyExceeded(allocated()))) {
            throw trip(steps < 0 ? OUT_OF_FUEL : OUT_OF_MEMORY);
        }
        holdSteps(steps);
        holdBytes(bytes);
    }

    private static void restartSteps(long remaining) {
        STEPS.restart(remaining);
        watch = null;
        holdSteps(remaining);
    }

    private static void holdSteps(long remaining) {
        held = isPaused ? 0 : watch != null && watch.isWatching() ? remaining : STEPS.nextPoint();
        left = remaining - held;
    }

    private static void holdBytes(long remaining) {
        long atHeapCheck = heapLimit == null ? 0 : byteBudget - heapLimit.nextCheckBytes;
        bytesHeld = isPaused ? 0 : Math.max(BYTES.nextPoint(), atHeapCheck);
        bytesLeft = remaining - bytesHeld;
    }

    private static Exhausted trip(Exhausted reason) {
        if (tripped == null) {
            tripped = reason;
            spentAtTrip = budget - Math.max(left + held, 0);
            left = UNLIMITED; // walking the stack may load classes
            place = StudentLine.ofStudentCode();
            recursion = reason.kind() == Kind.DEPTH ? StudentLine.path() : "";
        }
        left = TRIPPED;
        held = 0;
        return tripped;
    }
}
