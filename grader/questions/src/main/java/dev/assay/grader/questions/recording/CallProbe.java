package dev.assay.grader.questions.recording;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;

/**
 * Logs the events of an instrumented program. This class never runs in the grader. It is sent to the test process with
 * the program, and is loaded again for each test. {@link EventLog} reads what it prints.
 *
 * <p>Instrumented code first passes the values of an event, and then the number of its {@link Site}. The log is
 * compressed, because the test process keeps only 64 KB of output. The student's own output is discarded, so it can
 * neither displace the log nor forge it.
 */
public final class CallProbe {
    static final String MARKER = "@@";

    private static final int MAX_PRINTED_CHARS = 60_000;
    private static final int MAX_BUFFERED_BYTES = 16_000;
    /** Nothing tells the probe that a test has ended, so it prints eagerly for a while after it has seen a new path. */
    private static final int EAGER_EVENTS = 150;

    private static final CallProbe LOG = new CallProbe();

    private final PrintStream out = System.out;
    private final ValueWriter values = new ValueWriter();
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final DataOutputStream events = new DataOutputStream(buffer);
    private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    private final DeflaterOutputStream deflater = new DeflaterOutputStream(compressed, true);
    private final Map<Long, Integer> threads = new HashMap<>();
    private final Set<Long> transitions = new HashSet<>();
    private int count;
    private int previousSite;
    private int eagerUntil;
    private int printedChars;
    private boolean isStopped;

    private CallProbe() {
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        System.setOut(silent);
        System.setErr(silent);
    }

    /** Adds a value to the next event. */
    public static void value(Object value) {
        LOG.add(value, true);
    }

    /** Adds a value to the next event. */
    public static void value(long value) {
        LOG.add(value, true);
    }

    /** Adds a value to the next event. */
    public static void value(double value) {
        LOG.add(value, true);
    }

    /** Adds a value to the next event. */
    public static void value(float value) {
        LOG.add(value, true);
    }

    /** Adds a value to the next event. */
    public static void value(boolean value) {
        LOG.add(value, true);
    }

    /** Adds a value to the next event. */
    public static void value(char value) {
        LOG.add(value, true);
    }

    /** Adds an object to the next event, without its contents. */
    public static void receiver(Object object) {
        LOG.add(object, false);
    }

    /** Logs an event. */
    public static void event(int site) {
        LOG.log(site);
    }

    /** Logs an event, or ends the test by throwing an error if the log is complete. */
    public static void step(int site) {
        if (LOG.isStopped) {
            throw new AssertionError("the recording is complete");
        }
        LOG.log(site);
    }

    /** Logs the start of a statement, and returns false if this run leaves the statement out. */
    public static boolean keeps(int site) {
        step(site);
        return site != RunSettings.skippedSite() || LOG.count <= RunSettings.firstEvent();
    }

    /** Logs the end of a method. */
    public static void exit(int site) {
        LOG.log(site);
        if (LOG.count <= LOG.eagerUntil) {
            LOG.print();
        }
    }

    private void add(Object value, boolean withContents) {
        if (!isStopped && !values.isBusy() && count >= RunSettings.firstEvent()) {
            values.add(value, withContents);
        }
    }

    private void log(int site) {
        if (isStopped || values.isBusy()) {
            return;
        }
        if (count++ < RunSettings.firstEvent()) {
            return;
        }
        try {
            threads.putIfAbsent(Thread.currentThread().threadId(), threads.size());
            events.writeInt(site);
            events.writeInt(threads.get(Thread.currentThread().threadId()));
            values.moveTo(events);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (transitions.add(((long) previousSite << Integer.SIZE) | site)) {
            eagerUntil = count + EAGER_EVENTS;
        }
        previousSite = site;
        isStopped = count >= RunSettings.maxEvents();
        if (isStopped || buffer.size() > MAX_BUFFERED_BYTES) {
            print();
        }
    }

    private void print() {
        if (buffer.size() == 0) {
            return;
        }
        try {
            buffer.writeTo(deflater);
            deflater.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String line = MARKER.concat(Base64.getEncoder().encodeToString(compressed.toByteArray()));
        buffer.reset();
        compressed.reset();
        printedChars += line.length() + 1;
        if (printedChars > MAX_PRINTED_CHARS) {
            isStopped = true;
        } else {
            out.println(line);
        }
    }
}
