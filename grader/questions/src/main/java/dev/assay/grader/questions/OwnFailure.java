package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import dev.assay.grader.report.html.StepWords;
import dev.assay.grader.trace.FailedRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks about the first thing that goes wrong with a submission as it is. */
final class OwnFailure {
    private static final int WRONG_ANSWERS = Question.ANSWERS - 1;
    private static final int MOST_STEPS = 10;

    private OwnFailure() {}

    /**
     * The question.
     *
     * @param failure what goes wrong
     * @param title of the test that says so
     * @param run the run in which it does, if students may read it
     * @param absent what does not go wrong with the submission, told in the same way as the failure
     */
    static Optional<Candidate> about(
            Consequence failure, String title, Optional<FailedRun> run, List<Consequence> absent, Draw draw) {
        Set<String> words = new HashSet<>(Set.of(failure.words()));
        List<Consequence> wrong = draw.shuffled(absent, one -> "own failure " + one.id()).stream()
                .filter(one -> words.add(one.words()))
                .limit(WRONG_ANSWERS)
                .toList();
        if (wrong.size() < WRONG_ANSWERS) {
            return Optional.empty();
        }
        List<Answer> answers = new ArrayList<>(wrong.stream().map(one -> Answer.of(one.words())).toList());
        List<String> others = new ArrayList<>(wrong.stream()
                .map(one -> "The test %s would report this, but the program passes it.".formatted(one.testId()))
                .toList());
        int right = draw.below(WRONG_ANSWERS + 1, "own failure");
        answers.add(right, Answer.of(failure.words()));
        others.add(right, "");
        Optional<FailedRun> told = run.filter(one -> one.events().size() <= MOST_STEPS && !failure.isTitle());
        String asked = failure.isTitle()
                ? "Which of these happens with your program as submitted?"
                : ("The test \u201c%s\u201d fails with your program as submitted. What is the failure"
                    + " message?").formatted(title);
        Question question = new Question(
                Kind.OWN_FAILURE,
                told.isPresent() ? "Your program violates a rule in this run. What goes wrong?" : asked,
                Optional.empty(),
                told.map(OwnFailure::steps).orElse(List.of()),
                answers,
                right,
                new Key("%s fails with rule %s.".formatted(failure.testId(), failure.rule()), others,
                        "Which line would you change, and why?", run));
        Mutant nothing = new Mutant("", 0, Mutant.Kind.NUMBER, 0, "", "");
        return Optional.of(new Candidate(question, nothing, failure, 2));
    }

    private static List<String> steps(FailedRun run) {
        StepWords words = new StepWords(run);
        return run.events().stream().map(event -> NextSteps.told(words, event)).toList();
    }
}
