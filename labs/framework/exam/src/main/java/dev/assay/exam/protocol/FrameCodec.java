package dev.assay.exam.protocol;

import static dev.assay.exam.protocol.Bounds.MOST_MESSAGE_CHARS;
import static dev.assay.exam.protocol.Bounds.MOST_NAME_CHARS;
import static dev.assay.exam.protocol.Bounds.MOST_PATH_CHARS;
import static dev.assay.exam.protocol.Bounds.MOST_TESTS;
import static dev.assay.exam.protocol.Bounds.MOST_TITLE_CHARS;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The codec: frames to bytes and back. A frame is a length (4 bytes, big-endian), a type (1 byte) and that many bytes
 * less one; a text is a length and UTF-8. Reading trusts nothing: whatever the bytes are, it ends in a frame that keeps
 * all limits or in a {@link MalformedFrame}, and never takes more memory than the bytes that have really arrived.
 */
public final class FrameCodec {
    private static final ExaminationOrder.NetworkFault[] FAULTS = ExaminationOrder.NetworkFault.values();

    /** The longest frame other than an order, in bytes, its type included. */
    public static final int MOST_BYTES = 16 << 20;

    private static final int ORDER = 1;
    private static final int READY = 2;
    private static final int STARTED = 3;
    private static final int FINISHED = 4;
    private static final int SKIPPED = 5;
    private static final int PRINTED = 6;
    private static final int DISCOVERED = 7;
    private static final int TROUBLE = 8;
    private static final int DONE = 9;
    private static final int TRACED = 10;
    private static final int OVERRUN = 11;
    private static final int COMPUTING = 12;
    private static final int TRACING = 13;
    private static final int CANCEL = 14;
    private static final int LEFTOVER = 15;

    private static final int MAX_WRITERS = 16;

    private FrameCodec() {}

    // ------------------------------------------------------------------------------------------------------ writing

    /**
     * Writes a frame and flushes. Texts beyond their limit are cut, as they come from student code; anything else
     * beyond its limit is a mistake of the caller.
     *
     * @throws IllegalArgumentException if the frame has too many tests or classes, or is too long
     * @throws IOException if the stream fails
     */
    public static void write(OutputStream out, Frame frame) throws IOException {
        ByteArrayOutputStream bytes = encoded(frame);
        int most = frame instanceof Traced ? Traced.MOST_BYTES
                : frame instanceof ExaminationOrder ? Bounds.MAX_ORDER_BYTES : MOST_BYTES;
        if ((frame instanceof Traced traced ? size(traced.stored()) : bytes.size()) > most) {
            throw new IllegalArgumentException(
                    "a frame of %d bytes is too long; at most %d".formatted(bytes.size(), most));
        }
        writeBytes(out, bytes);
    }

    static void writeBytes(OutputStream out, ByteArrayOutputStream bytes) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.size()).array());
        bytes.writeTo(out);
        out.flush();
    }

    /** How long a frame is, in bytes, its type included. */
    public static int size(Frame frame) {
        return encoded(frame).size();
    }

    private static ByteArrayOutputStream encoded(Frame frame) {
        FrameWriter sink = new FrameWriter();
        switch (frame) {
            case ExaminationOrder order -> order(sink, order);
            case Ready ready -> sink.type(READY).text(ready.javaVersion(), MOST_NAME_CHARS);
            case Started started -> sink.type(STARTED).text(started.testId(), MOST_NAME_CHARS);
            case Finished finished -> finished(sink, finished);
            case Leftover leftover -> sink.type(LEFTOVER).text(leftover.description(), MOST_NAME_CHARS);
            case Skipped skipped -> sink.type(SKIPPED)
                    .text(skipped.testId(), MOST_NAME_CHARS)
                    .text(skipped.unmetNeed(), MOST_NAME_CHARS);
            case Printed printed -> sink.type(PRINTED)
                    .text(printed.text(), Printed.MOST_CHARS)
                    .number(printed.droppedChars());
            case Discovered discovered -> discovered(sink, discovered);
            case ChildFailed trouble -> sink.type(TROUBLE).text(trouble.text(), MOST_MESSAGE_CHARS);
            case Done done -> sink.type(DONE);
            case Cancel cancel -> sink.type(CANCEL);
            case Working working -> sink.type(working == Working.TRACING ? TRACING : COMPUTING);
            case Overrun overrun -> output(
                    sink.type(OVERRUN).text(overrun.file(), MOST_NAME_CHARS).count(overrun.line()), overrun.output());
            case Traced traced -> TracedCodec.write(sink.type(TRACED), traced);
        }
        return sink.bytes();
    }

    private static void order(FrameWriter sink, ExaminationOrder order) {
        sink.type(ORDER)
                .type(order.mode().ordinal())
                .text(order.labId(), MOST_NAME_CHARS)
                .text(order.solutionType(), MOST_NAME_CHARS)
                .text(order.entry(), MOST_NAME_CHARS)
                .number(order.rootSeed())
                .count(order.seedFactor())
                .number(order.fuelPerTest())
                .list(order.tests(), MOST_TESTS, "tests", (into, test) -> into.text(test.id(), MOST_NAME_CHARS)
                        .text(test.part(), MOST_NAME_CHARS)
                        .text(test.title(), MOST_TITLE_CHARS)
                        .text(test.method(), MOST_NAME_CHARS)
                        .flag(test.isHidden())
                        .texts(test.needs(), MOST_TESTS, MOST_NAME_CHARS)
                        .number(test.minFuel())
                        .flag(test.runsWithClass())
                        .count(test.timeoutFactor())
                        .count(test.waitSeconds())
                        .list(test.threads().stream().toList(), 1, "thread options",
                                (inner, threads) -> inner.count(threads.schedules()).type(threads.failingRaces().ordinal())
                                        .list(List.copyOf(threads.faults()), FAULTS.length, "network faults",
                                                (out, fault) -> out.type(fault.ordinal()))))
                .text(order.publicJar(), MOST_PATH_CHARS)
                .text(order.hiddenJar(), MOST_PATH_CHARS)
                .classes(order.submission())
                .classes(order.reference())
                .number(order.hiddenRootSeed())
                .type(order.traces().ordinal())
                .flag(order.replay().isPresent());
        order.replay().ifPresent(replay -> TracedCodec.write(sink, replay));
    }

    private static void finished(FrameWriter sink, Finished finished) {
        sink.type(FINISHED)
                .text(finished.testId(), MOST_NAME_CHARS)
                .type(finished.status().ordinal())
                .text(finished.rule(), MOST_NAME_CHARS)
                .text(finished.message(), MOST_MESSAGE_CHARS)
                .text(finished.file(), MOST_NAME_CHARS)
                .count(finished.line())
                .count(finished.schedule())
                .count(finished.schedulesRun())
                .number(finished.fuelSpent())
                .text(finished.statement(), MOST_MESSAGE_CHARS)
                .text(finished.hint(), MOST_MESSAGE_CHARS)
                .number(finished.observations().elapsedNanos())
                .number(finished.observations().waitedNanos())
                .text(finished.observations().origin().workload(), MOST_NAME_CHARS)
                .text(finished.observations().origin().part(), MOST_NAME_CHARS)
                .texts(finished.observations().origin().writers(), MAX_WRITERS, MOST_NAME_CHARS)
                .text(finished.observations().toleratedRace().orElse(""), MOST_MESSAGE_CHARS)
                .texts(finished.observations().stubs(), Finished.MAX_STUBS, MOST_NAME_CHARS)
                .count(finished.observations().passedCases())
                .list(finished.observations().timeoutPercent().stream().boxed().toList(), 1, "shares", FrameWriter::count)
                .list(finished.observations().measurement().stream().toList(), 1, "measurements", (into, one) -> into
                        .type(one.quantity().ordinal())
                        .type(one.bound().ordinal())
                        .list(one.points(), Measurement.MAX_POINTS, "points",
                                (inner, point) -> inner.count(point.size()).number(point.count()))
                        .flag(one.isStopped()));
        output(sink, finished.observations().output());
        sink.block(finished.observations().probes().toByteArray());
        Reach reach = finished.observations().reach();
        sink.number(reach.work()).list(reach.situations(), Reach.MAX_SITUATIONS, "situations", (into, one) -> into
                .text(one.id(), MOST_NAME_CHARS)
                .text(one.workload(), MOST_NAME_CHARS)
                .count(one.schedules())
                .flag(one.isExhaustive()));
        sink.list(reach.uses(), Reach.MAX_SITUATIONS, "budgets", (into, one) -> into
                .text(one.workload(), MOST_NAME_CHARS)
                .number(one.needed())
                .flag(one.measuresCost()));
        sink.list(finished.observations().series(), Series.MAX_PER_TEST, "series", SeriesCodec::write);
        sink.texts(finished.observations().unsupportedCalls(), Finished.MAX_UNSUPPORTED_CALLS, MOST_NAME_CHARS);
        sink.texts(finished.observations().borrowed().methods(), Finished.MAX_STUBS, MOST_NAME_CHARS)
                .texts(finished.observations().borrowed().stubs(), Finished.MAX_STUBS, MOST_NAME_CHARS);
        sink.texts(finished.observations().probed(), AnswerProbe.MAX_EVENTS, MOST_NAME_CHARS);
    }

    private static void output(FrameWriter sink, TestOutput output) {
        sink.text(output.text(), TestOutput.MAX_CHARS).number(output.cutChars()).text(output.beginning(), TestOutput.MAX_CHARS);
    }

    private static void discovered(FrameWriter sink, Discovered discovered) {
        sink.type(DISCOVERED)
                .list(discovered.tests(), MOST_TESTS, "tests", (into, test) -> into.text(test.id(), MOST_NAME_CHARS)
                        .text(test.part(), MOST_NAME_CHARS)
                        .text(test.partTitle(), MOST_TITLE_CHARS)
                        .text(test.title(), MOST_TITLE_CHARS)
                        .flag(test.isHidden())
                        .count(test.points())
                        .count(test.schedules())
                        .text(test.hint(), MOST_MESSAGE_CHARS)
                        .text(test.feedback(), MOST_NAME_CHARS)
                        .texts(test.needs(), MOST_TESTS, MOST_NAME_CHARS)
                        .text(test.keeps(), MOST_MESSAGE_CHARS)
                        .text(test.method(), MOST_NAME_CHARS)
                        .texts(test.hintFor(), MOST_TESTS, MOST_NAME_CHARS))
                .texts(discovered.problems(), MOST_TESTS, MOST_MESSAGE_CHARS)
                .list(discovered.situations(), Reach.MAX_SITUATIONS, "situations",
                        (into, one) -> into.text(one.id(), MOST_NAME_CHARS).text(one.text(), MOST_TITLE_CHARS));
    }

    // ------------------------------------------------------------------------------------------------------ reading

    /**
     * Reads a frame.
     *
     * @param in buffered if that matters; read from only as far as the frame goes
     * @throws MalformedFrame if the bytes are no frame
     * @throws EOFException if the stream ends before a whole frame
     * @throws IOException if the stream fails
     */
    public static Frame read(InputStream in) throws IOException {
        return decoded(readBytes(in));
    }

    /** As {@link #read}, for the grader's orders, which are longer because they include a lab's cases. */
    public static Frame readFromGrader(InputStream in) throws IOException {
        return decoded(readBytes(in, Bounds.MAX_ORDER_BYTES));
    }

    private static Frame decoded(byte[] bytes) throws MalformedFrame {
        FrameReader source = new FrameReader(bytes);
        Frame frame = frame(source);
        if (source.remaining() > 0) {
            throw new MalformedFrame("%d bytes follow the end of a frame".formatted(source.remaining()));
        }
        return frame;
    }

    static byte[] readBytes(InputStream in) throws IOException {
        return readBytes(in, MOST_BYTES);
    }

    private static byte[] readBytes(InputStream in, int maxBytes) throws IOException {
        byte[] head = in.readNBytes(Integer.BYTES);
        if (head.length < Integer.BYTES) {
            throw new EOFException("the stream ends where a frame should begin");
        }
        int length = ByteBuffer.wrap(head).getInt();
        if (length < 1 || length > maxBytes) {
            throw new MalformedFrame("a frame claims to be %d bytes long".formatted(length));
        }
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the stream ends within a frame");
        }
        return bytes;
    }

    private static Frame frame(FrameReader source) throws MalformedFrame {
        int type = source.octet();
        return switch (type) {
            case ORDER -> order(source);
            case READY -> new Ready(source.text(MOST_NAME_CHARS));
            case STARTED -> new Started(source.text(MOST_NAME_CHARS));
            case FINISHED -> finished(source);
            case LEFTOVER -> new Leftover(source.text(MOST_NAME_CHARS));
            case SKIPPED -> new Skipped(source.text(MOST_NAME_CHARS), source.text(MOST_NAME_CHARS));
            case PRINTED -> new Printed(source.text(Printed.MOST_CHARS), source.number());
            case DISCOVERED -> discovered(source);
            case TROUBLE -> new ChildFailed(source.text(MOST_MESSAGE_CHARS));
            case COMPUTING -> Working.COMPUTING;
            case TRACING -> Working.TRACING;
            case DONE -> new Done();
            case CANCEL -> new Cancel();
            case OVERRUN -> new Overrun(source.text(MOST_NAME_CHARS), source.count(), output(source));
            case TRACED -> traced(source);
            default -> throw new MalformedFrame("there is no frame of type " + type);
        };
    }

    private static ExaminationOrder order(FrameReader source) throws MalformedFrame {
        ExaminationOrder.Mode mode = source.word(ExaminationOrder.Mode.values());
        ExaminationOrder order = new ExaminationOrder(
                mode == ExaminationOrder.Mode.REPLAY ? ExaminationOrder.Mode.EXAMINE : mode,
                source.text(MOST_NAME_CHARS),
                source.text(MOST_NAME_CHARS),
                source.text(MOST_NAME_CHARS),
                source.number(),
                source.count(),
                source.number(),
                source.list(MOST_TESTS, () -> new ExaminationOrder.Test(
                        source.text(MOST_NAME_CHARS),
                        source.text(MOST_NAME_CHARS),
                        source.text(MOST_TITLE_CHARS),
                        source.text(MOST_NAME_CHARS),
                        source.flag(),
                        source.texts(MOST_TESTS, MOST_NAME_CHARS),
                        source.number(),
                        source.flag(),
                        source.count(),
                        source.count(),
                        source.list(1, () -> new ExaminationOrder.Threads(source.count(), source.word(ExaminationOrder.Races.values()),
                                        Set.copyOf(source.list(FAULTS.length, () -> source.word(FAULTS)))))
                                .stream().findFirst())),
                source.text(MOST_PATH_CHARS),
                source.text(MOST_PATH_CHARS),
                source.classes(),
                source.classes())
                .withHiddenSeed(source.number());
        ExaminationOrder traced = order.tracing(source.word(Tracing.values()));
        boolean hasReplay = source.flag();
        if (hasReplay != (mode == ExaminationOrder.Mode.REPLAY)) {
            throw new MalformedFrame("an order to repeat a run does not fit its mode");
        }
        return hasReplay ? traced.repeating(TracedCodec.replay(source)) : traced;
    }

    private static Finished finished(FrameReader source) throws MalformedFrame {
        return new Finished(
                source.text(MOST_NAME_CHARS),
                source.word(Finished.Status.values()),
                source.text(MOST_NAME_CHARS),
                source.text(MOST_MESSAGE_CHARS),
                source.text(MOST_NAME_CHARS),
                source.count(),
                source.count(),
                source.count(),
                source.number(),
                source.text(MOST_MESSAGE_CHARS),
                source.text(MOST_MESSAGE_CHARS),
                new Observations(
                        source.number(),
                        source.number(),
                        new Observations.Origin(source.text(MOST_NAME_CHARS), source.text(MOST_NAME_CHARS),
                                source.texts(MAX_WRITERS, MOST_NAME_CHARS)),
                        Optional.of(source.text(MOST_MESSAGE_CHARS)).filter(race -> !race.isEmpty()),
                        source.texts(Finished.MAX_STUBS, MOST_NAME_CHARS),
                        source.count(),
                        source.list(1, source::count).stream().mapToInt(Integer::intValue).findFirst(),
                        source.list(1, () -> measurement(source)).stream().findFirst(),
                        output(source),
                        BitSet.valueOf(source.block(Bounds.MAX_PROBE_BYTES)),
                        new Reach(source.number(), source.list(Reach.MAX_SITUATIONS, () -> new Reach.Situation(
                                source.text(MOST_NAME_CHARS), source.text(MOST_NAME_CHARS), source.count(), source.flag())),
                                source.list(Reach.MAX_SITUATIONS, () ->
                                        new Reach.BudgetUse(source.text(MOST_NAME_CHARS), source.number(), source.flag()))),
                        source.list(Series.MAX_PER_TEST, () -> SeriesCodec.read(source)),
                        source.texts(Finished.MAX_UNSUPPORTED_CALLS, MOST_NAME_CHARS),
                        new Observations.Borrowed(source.texts(Finished.MAX_STUBS, MOST_NAME_CHARS),
                                source.texts(Finished.MAX_STUBS, MOST_NAME_CHARS)),
                        source.texts(AnswerProbe.MAX_EVENTS, MOST_NAME_CHARS)));
    }

    private static TestOutput output(FrameReader source) throws MalformedFrame {
        return new TestOutput(source.text(TestOutput.MAX_CHARS), Math.max(0, source.number()), source.text(TestOutput.MAX_CHARS));
    }

    private static Measurement measurement(FrameReader source) throws MalformedFrame {
        try {
            return new Measurement(
                    source.word(Measurement.Quantity.values()),
                    source.word(Measurement.Bound.values()),
                    source.list(Measurement.MAX_POINTS, () -> new Measurement.Point(source.count(), source.number())),
                    source.flag());
        } catch (IllegalArgumentException e) {
            throw new MalformedFrame(e.getMessage());
        }
    }

    private static Discovered discovered(FrameReader source) throws MalformedFrame {
        return new Discovered(
                source.list(MOST_TESTS, () -> new Discovered.Test(
                        source.text(MOST_NAME_CHARS),
                        source.text(MOST_NAME_CHARS),
                        source.text(MOST_TITLE_CHARS),
                        source.text(MOST_TITLE_CHARS),
                        source.flag(),
                        source.count(),
                        source.count(),
                        source.text(MOST_MESSAGE_CHARS),
                        source.text(MOST_NAME_CHARS),
                        source.texts(MOST_TESTS, MOST_NAME_CHARS),
                        source.text(MOST_MESSAGE_CHARS),
                        source.text(MOST_NAME_CHARS),
                        source.texts(MOST_TESTS, MOST_NAME_CHARS))),
                source.texts(MOST_TESTS, MOST_MESSAGE_CHARS),
                source.list(Reach.MAX_SITUATIONS,
                        () -> new Discovered.Situation(source.text(MOST_NAME_CHARS), source.text(MOST_TITLE_CHARS))));
    }

    private static Traced traced(FrameReader source) throws MalformedFrame {
        Traced traced = TracedCodec.read(source);
        int bytes = size(traced.stored());
        if (bytes > Traced.MOST_BYTES) {
            throw new MalformedFrame("a trace of %d bytes is too long".formatted(bytes));
        }
        return traced;
    }
}
