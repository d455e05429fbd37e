package dev.assay.simulator.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.simulator.Recording;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Trial;
import dev.assay.simulator.service.SimulatedCounters;
import dev.assay.simulator.service.World;
import dev.assay.simulator.text.TextTail.Snapshot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which printed text is kept, and to which event it belongs. */
class PrintLogTest {
    @BeforeEach
    void begin() {
        PrintLog.beginTest();
    }

    private static void print(String text) {
        PrintLog.print(0, text);
    }

    @Test
    void aRunHasItsOwnOutputAndThatOfTheSetUp() {
        print("set-up\n");
        for (int run = 0; run < 3; run++) {
            PrintLog.beginRun();
            print("run " + run + "\n");
        }
        assertEquals(new Snapshot("set-up\nrun 2\n", 0), PrintLog.current());
    }

    @Test
    void longOutputKeepsItsLastWholeLinesAndCountsTheRest() {
        for (int line = 10_000; line < 20_000; line++) {
            print("line " + line + "\n");
        }
        Snapshot end = PrintLog.current();
        assertTrue(end.text().startsWith("line 19273\n") && end.text().endsWith("line 19999\n"), end.text());
        assertEquals(110_000, end.cutChars() + end.text().length());
    }

    @Test
    void oneEndlessLineKeepsItsEnd() {
        print("x".repeat(100_000) + "end");
        assertEquals(
                new Snapshot("x".repeat(PrintLog.MAX_CHARS - 3) + "end", 92_003, "x".repeat(PrintLog.MAX_START_CHARS)),
                PrintLog.current());
    }

    @Test
    void longOutputKeepsItsStart() {
        print("syntax ");
        byte[] rest = ("error\n" + "at Frame\n".repeat(10_000)).getBytes(StandardCharsets.UTF_8);
        PrintLog.print(rest, 0, rest.length);

        Snapshot kept = PrintLog.current();
        assertTrue(kept.beginning().startsWith("syntax error\nat Frame\n"), kept.beginning());
        assertEquals(7 + rest.length, kept.cutChars() + kept.text().length());
    }

    @Test
    void theOutputOfAnEarlierSystemIsForgotten() {
        for (String line : List.of("first\n", "second\n")) {
            var _ = new World(World.Setup.quiet(Schedule.of(1), "student"));
            print(line);
        }
        assertEquals(new Snapshot("second\n", 0), PrintLog.current());
    }

    @Test
    void aSilentSystemLeavesTheOutputOfAnEarlierOne() {
        for (String text : List.of("first\n", "")) {
            PrintLog.beginSystem(PrintLog.NO_LISTENER);
            print(text);
        }

        assertEquals(new Snapshot("first\n", 0), PrintLog.current());
    }

    @Test
    void aBlankLineDoesNotPushOutALongOne() {
        print("x".repeat(100_000) + "end\n\n");

        assertTrue(PrintLog.current().text().endsWith("xend\n\n"));
    }

    @Test
    void textBelongsToTheEventAndProcessThatPrintedIt() {
        Trial trial = Trial.recorded();
        World world = new World(World.Setup.quiet(Schedule.of(1, trial), "student"));
        SimulatedCounters counters = new SimulatedCounters(world);
        print("by the test\n");
        world.instance("a").begin("visit", () -> {
            print("before ");
            print("the call\n");
            counters.atomically(_ -> {
                print("in the script\n");
                return 0;
            });
            print("after it");
            return 0;
        });
        world.runToRest();
        Recording recording = trial.recording();
        assertEquals(
                List.of("a [before the call]", "counters [in the script]", "a [after it]"),
                recording.events().stream()
                        .map(event -> recording.name(event.node()) + " " + event.remarks())
                        .toList());
    }

    @Test
    void anEventKeepsItsLastTenLines() {
        EventOutput output = new EventOutput();
        for (int line = 0; line < 12; line++) {
            output.append(line + "\n");
        }
        assertEquals(
                List.of("... (4 earlier characters cut)", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11"),
                output.lines());
    }
}
