package dev.assay.grader.questions;

import static dev.assay.grader.questions.Tiny.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.questions.Consequence.Form;
import org.junit.jupiter.api.Test;

/** What a student may read of a failure. */
class ConsequenceReaderTest {
    private static Consequence read(String test, String sentence) {
        return Tiny.reader().read(failure(test, sentence)).orElseThrow();
    }

    @Test
    void aPublicTestIsQuotedAsFarAsOneCanReadIt() {
        String brief = "The rooms left must be 5, but is 7.";
        assertEquals(brief, read("T1", brief).words());
        assertEquals(Form.BRIEF, read("T1", brief).form());
        assertEquals(brief, read("T1", brief + " They begin to differ at index 0, counted from 0.").words());
        assertEquals("The text must be a\\nb, but is a.", read("T1", "The text must be a\nb, but is a.").words());
        assertEquals(Form.LONG, read("T1", "The rule must be none, but is " + "Rule[]".repeat(9) + ".").form());
        assertEquals(
                "The test T1 \u201cTitle of T1 a\u201d fails with a wrong result: the rule of a login.",
                read("T1", "The rule of a login must be none, but is " + "Rule[]".repeat(60) + ".").words());
    }

    @Test
    void aHiddenTestGivesNoValueAway() {
        assertEquals("The test \u201cTitle of H1 a\u201d fails.", read("H1", "The key k-17 is lost.").words());
        assertEquals(
                "The test \u201cTitle of H1 a\u201d fails with an exception.",
                read("H1", "Your code threw tiny.K17Exception at tiny/Server.java:4.").words());
    }

    @Test
    void anExceptionDoesNotNameItsLine() {
        assertEquals(
                "The test T1 \u201cTitle of T1 a\u201d fails with an exception (NullPointerException).",
                read("T1", "Your code threw java.lang.NullPointerException at tiny/Server.java:4.").words());
    }

    @Test
    void theFaultThatATestHasTriedIsLeftOut() {
        Consequence afterFault = read("T2", "Room 9 is sold twice. (the process dies)");
        assertEquals("Room 9 is sold twice.", afterFault.words());
        assertEquals(read("T1", "Room 7 is sold twice.").id(), afterFault.id());
    }
}
