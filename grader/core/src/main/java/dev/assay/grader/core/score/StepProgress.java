package dev.assay.grader.core.score;

import java.util.List;
import java.util.Locale;

/**
 * How far a submission has come in one step of a lab. It depends only on the sources and on which tests passed, so every
 * audience may see it.
 *
 * @param tests ids of the step's tests in this scorecard, at least one
 * @param unwritten the step's own methods that still have the skeleton's stub, in the order of work
 * @param awaitsGrading whether the step consists of answers that only hidden tests check, and those have not run
 * @param unselected how many of the step's tests the command's options left out; the state does not cover them
 */
public record StepProgress(
        String id,
        String title,
        State state,
        List<String> tests,
        List<Scorecard.UnwrittenMethod> unwritten,
        boolean awaitsGrading,
        long unselected) {

    /** A step of a grade. */
    public StepProgress(
            String id, String title, State state, List<String> tests, List<Scorecard.UnwrittenMethod> unwritten) {
        this(id, title, state, tests, unwritten, false, 0);
    }
    /** Copies the lists. */
    public StepProgress {
        tests = List.copyOf(tests);
        unwritten = List.copyOf(unwritten);
    }

    /** The tests that were left out may be those that check the answers. */
    StepProgress withUnselected(long count) {
        return new StepProgress(id, title, state, tests, unwritten, awaitsGrading && count == 0, count);
    }

    /** The states of a step. The first step that is neither passed nor deferred is the student's next step. */
    public enum State {
        /** All of its tests pass. */
        PASSED,
        /** A test does not pass, and work on the step has begun or comes next. */
        STARTED,
        /** Its methods are still the skeleton's stubs. */
        NOT_STARTED,
        /** An earlier step is unfinished, and the stubs cannot tell whether work on this one has begun, or its search was stopped. */
        WAITING,
        /** Its only failures ran code of an unfinished later step, which comes first. See {@link LaterCode}. */
        DEFERRED;

        /** As written in score.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
