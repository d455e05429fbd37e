package dev.assay.grader.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.exam.protocol.TestOutput;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Long output keeps its end and says what was cut. */
class OutputTextTest {
    @Test
    void shortOutputIsShownAsItIs() {
        assertEquals(List.of("a", "", "  b"), OutputText.last(new TestOutput("a\n\n  b\n", 0), 10, 100));
    }

    @Test
    void earlierLinesAreCounted() {
        assertEquals(
                List.of("... (2 earlier lines cut)", "c", "d"),
                OutputText.last(new TestOutput("a\nb\nc\nd", 0), 2, 100));
    }

    @Test
    void whatTheTestProcessHasCutIsCountedToo() {
        assertEquals(
                List.of("... (12,003 earlier characters cut)", "cd"),
                OutputText.last(new TestOutput("ab\ncd\n", 12_000), 1, 100));
    }

    @Test
    void theStartIsKeptToo() {
        assertEquals(
                List.of("a", "... (2 earlier lines cut)", "d", "e"),
                OutputText.last(new TestOutput("a\nb\nc\nd\ne", 0), 3, 100));
        assertEquals(
                List.of("syntax error", "... (987 earlier characters cut)", "at Main"),
                OutputText.all(new TestOutput("at Main\n", 1_000, "syntax error\n")));
    }

    @Test
    void aLongLineKeepsItsEnd() {
        assertEquals(List.of("...fgh"), OutputText.last(new TestOutput("abcdefgh", 0), 10, 3));
    }

    @Test
    void escapeSequencesAreSpelledOut() {
        assertEquals(List.of("\\u{1b}[2J\\u{d}x"), OutputText.all(new TestOutput("\u001b[2J\rx", 0)));
    }
}
