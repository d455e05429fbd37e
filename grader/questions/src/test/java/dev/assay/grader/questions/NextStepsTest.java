package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.trace.FailedRun;
import dev.assay.grader.trace.FailedRun.Event;
import dev.assay.grader.trace.FailedRun.EventKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** A server boots in some term, and then saves something; two changed programs save something else. */
class NextStepsTest {
    private static FailedRun run(String term, EventKind second, String saved) {
        OptionalInt lane = OptionalInt.of(0);
        boolean isMessage = second == EventKind.RECEIVE;
        return new FailedRun(
                new FailedRun.Verdict("", "", 0, OptionalInt.empty()),
                List.of(new FailedRun.Lane(0, "S0", FailedRun.LaneKind.NODE)),
                List.of(new FailedRun.Message(
                        0, 0, 0, "Ask", List.of(new FailedRun.Field("term", "1")), OptionalInt.empty(), 0,
                        FailedRun.Fate.ARRIVED, false)),
                List.of(
                        new Event(0, 0, lane, EventKind.BOOT, "", OptionalInt.empty(), List.of(), List.of(),
                                List.of(new FailedRun.Field("term", term)), false),
                        new Event(1, 1, lane, second, isMessage ? "" : "election",
                                isMessage ? OptionalInt.of(0) : OptionalInt.empty(), List.of("saves " + saved), List.of(),
                                List.of(), false)),
                0,
                Optional.of(new FailedRun.Replay(0, List.of(), 2, "AA" + saved.repeat(2) + ":" + saved.repeat(16))));
    }

    private static List<Question> questions(String term, EventKind second) {
        NextSteps steps = new NextSteps(new Draw("1"), run(term, second, "a"), "P1");
        for (String saved : List.of("b", "c")) {
            steps.add(new Mutant("A.java", 1, Mutant.Kind.STATEMENT_LEFT_OUT, 0, saved, ""), run(term, second, saved));
        }
        return steps.questions().stream().map(Candidate::question).toList();
    }

    @Test
    void theStepsOfAServiceDoNotTellAll() {
        assertTrue(NextSteps.tellAll(run("2", EventKind.TIMER, "A")));
        assertFalse(NextSteps.tellAll(run("2", EventKind.REQUEST, "A")));
    }

    @Test
    void theStepsSayInWhichStateTheServerIs() {
        Question question = questions("2", EventKind.TIMER).getFirst();
        assertEquals("S0 starts. Nothing that others can see. Now term=2.", question.steps().getFirst());
        assertEquals("saves a.", question.answers().get(question.right()).words());
    }

    @Test
    void theAnswerToAMessageIsAskedForOnlyIfTheDiskWasEmpty() {
        assertEquals(1, questions("0", EventKind.RECEIVE).size());
        assertEquals(List.of(), questions("2", EventKind.RECEIVE));
    }
}
