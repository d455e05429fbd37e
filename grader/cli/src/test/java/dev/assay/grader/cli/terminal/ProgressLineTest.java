package dev.assay.grader.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What people see while they wait. */
class ProgressLineTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void aPersonSeesOneLineThatIsGoneInTheEnd() {
        ProgressLine line = line(true, false);
        line.show("one");
        line.show("two");
        line.detail("more");
        line.clear();
        line.clear();
        assertEquals("\r\033[Kone\r\033[Ktwo\r\033[K", text());
    }

    @Test
    void aLongLineIsCutSoThatItDoesNotWrap() {
        line(true, false).show("x".repeat(200));
        assertEquals("\r\033[K" + "x".repeat(78) + "…", text());
    }

    @Test
    void itSaysHowLongItTakesAndStaysBelowWhatIsAnnounced() {
        AtomicLong seconds = new AtomicLong();
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        ProgressLine line = new ProgressLine(
                new Terminal(stream, stream, false, 100, true), false, () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        line.show("one");
        seconds.set(12);
        line.announce("ready in a moment");
        line.clear();
        line.paint();
        line.show("two");
        assertEquals(
                "\r\033[Kone\r\033[Kassay: ready in a moment%n\r\033[Kone  12 s\r\033[K\r\033[Ktwo".formatted(), text());
    }

    @Test
    void nothingIsLeftOrShownOnceTheProgramExits() {
        ProgressLine line = line(true, false);
        line.show("one");
        line.clearForExit();
        line.show("the test process exited with code 137; retrying");
        assertEquals("\r\033[Kone\r\033[K", text());
    }

    @Test
    void aLogFileGetsNothing() {
        ProgressLine line = line(false, false);
        line.show("one");
        line.clear();
        assertEquals("", text());
    }

    @Test
    void whoeverAsksForItGetsALineAStep() {
        ProgressLine line = line(true, true);
        line.show("one");
        line.detail("  more");
        line.clear();
        assertEquals("one%n  more%n".formatted(), text());
    }

    private ProgressLine line(boolean live, boolean verbose) {
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        return new ProgressLine(new Terminal(stream, stream, false, 100, live), verbose);
    }

    private String text() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
