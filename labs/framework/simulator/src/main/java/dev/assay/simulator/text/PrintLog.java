package dev.assay.simulator.text;

import dev.assay.simulator.fuel.PrintTally;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * What the current run of the current test has printed. A test can consist of many runs, such as schedules or the tries
 * of a property, and a report shows the output of one. The state is static because {@code System.out} is.
 */
public final class PrintLog {
    /** How much of a run's output is kept, in UTF-16 code units. */
    public static final int MAX_CHARS = 8_000;

    /** How much of the start of longer output is kept besides, in UTF-16 code units. */
    public static final int MAX_START_CHARS = 2_000;

    /** A listener for runs that are not recorded. */
    public static final Consumer<String> NO_LISTENER = _ -> {};

    private static final TextTail TAIL = new TextTail(MAX_CHARS, MAX_START_CHARS);

    /** What the test printed before its first run; null until that run begins. */
    private static TextTail.Snapshot setUp;

    private static Consumer<String> listener = NO_LISTENER;
    private static boolean hasSystem;

    /** Whether the kept output is from an earlier system, and gives way to the next text. */
    private static boolean isStale;

    private static boolean isPaused;

    private PrintLog() {}

    /** Forgets everything. */
    public static synchronized void beginTest() {
        TAIL.reset(TextTail.Snapshot.EMPTY);
        setUp = null;
        listener = NO_LISTENER;
        hasSystem = false;
        isStale = false;
        isPaused = false;
        PrintTally.beginTest();
    }

    /** Forgets the output of the previous run, but not what the test printed before its first run. */
    public static synchronized void beginRun() {
        if (setUp == null) {
            setUp = TAIL.snapshot();
        }
        TAIL.reset(setUp);
        listener = NO_LISTENER;
        hasSystem = false;
        isStale = false;
    }

    /**
     * Starts a simulated system. If a run builds several, its trace shows the last, so earlier output is forgotten
     * as soon as this one prints.
     *
     * @param recorder receives what is printed from now on, in the pieces in which it is printed
     */
    public static synchronized void beginSystem(Consumer<String> recorder) {
        isStale = hasSystem;
        hasSystem = true;
        listener = recorder;
    }

    /** Sets whether output is ignored, because it belongs to another test or comes after the verdict. */
    public static synchronized void setPaused(boolean paused) {
        isPaused = paused;
    }

    /**
     * Adds printed text.
     *
     * @param skippedChars how many characters directly before it were printed, but are too many to pass here
     */
    public static synchronized void print(int skippedChars, String text) {
        if (isPaused || text.isEmpty()) {
            return;
        }
        if (isStale) {
            TAIL.reset(TextTail.Snapshot.EMPTY);
        }
        if (skippedChars > 0) {
            TAIL.skip(skippedChars);
        }
        isStale = false;
        PrintTally.printed(text.length());
        TAIL.append(text);
        listener.accept(text);
    }

    /** Adds printed UTF-8. Of a long piece, only the start and the end are decoded. */
    public static synchronized void print(byte[] bytes, int offset, int length) {
        int beforeEnd = Math.max(0, length - 4 * MAX_CHARS);
        int ofStart = Math.min(beforeEnd, MAX_START_CHARS);
        print(0, new String(bytes, offset, ofStart, StandardCharsets.UTF_8));
        print(beforeEnd - ofStart, new String(bytes, offset + beforeEnd, length - beforeEnd, StandardCharsets.UTF_8));
    }

    /** The start and the end of the current run's output. */
    public static synchronized TextTail.Snapshot current() {
        return TAIL.snapshot();
    }
}
