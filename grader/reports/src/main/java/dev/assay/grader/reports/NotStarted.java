package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.core.score.Scorecard.UnwrittenMethod;
import dev.assay.grader.core.score.StepProgress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of a lab that a student has yet to write. Every format shows it as one list. All texts are safe to print.
 *
 * @param methods in the handout's order; at least one
 * @param tests those that need unwritten code, and those that were skipped only because of such tests; at least one
 * @param next the method to write first
 */
public record NotStarted(List<UnwrittenMethod> methods, List<TestScore> tests, UnwrittenMethod next) {
    /** The heading of the list. */
    public static final String TITLE = "Not started";

    private static final int MAX_METHODS = 100;

    /** Empty if no test is known to have stopped at a stub. */
    public static Optional<NotStarted> of(Scorecard card) {
        Set<String> passedOrWaiting = new HashSet<>();
        List<TestScore> tests = new ArrayList<>();
        // A test comes after the tests that it needs.
        for (TestScore test : card.tests()) {
            boolean waits = test.notStarted()
                    || (test.status() == TestStatus.SKIPPED
                            && !test.isDistrusted()
                            && passedOrWaiting.containsAll(test.needs()));
            if (waits || test.status() == TestStatus.PASSED) {
                passedOrWaiting.add(test.id());
            }
            if (waits && !test.isStretchGoal() && !test.waits()) {
                tests.add(test);
            }
        }
        return tests.isEmpty() || card.unwritten().isEmpty()
                ? Optional.empty()
                : Optional.of(new NotStarted(card.unwritten(), tests, next(card, tests)));
    }

    /** The sentence that introduces the list. */
    public String summary() {
        return "%s code that you have not written yet. These methods are left:"
                .formatted(tests.size() == 1 ? "1 test needs" : tests.size() + " tests need");
    }

    /** The list, with one line for adjacent methods of a class: {@code Rules.match, Rules.counterKey}. */
    public List<String> lines() {
        List<List<UnwrittenMethod>> groups = new ArrayList<>();
        for (UnwrittenMethod method : methods.subList(0, Math.min(methods.size(), MAX_METHODS))) {
            if (groups.isEmpty() || !groups.getLast().getLast().file().equals(method.file())) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(method);
        }
        List<String> lines = new ArrayList<>();
        groups.forEach(group -> lines.add(group.stream()
                .map(method -> Sentences.line(method.name()))
                .distinct()
                .collect(Collectors.joining(", "))));
        if (methods.size() > MAX_METHODS) {
            lines.add("and %d more".formatted(methods.size() - MAX_METHODS));
        }
        return lines;
    }

    /** The summary and the list, as plain text. */
    String text() {
        return summary() + lines().stream().map("\n- "::concat).collect(Collectors.joining());
    }

    /**
     * The first method of a step that is not started. Otherwise, the first method at which a test of the step is known
     * to have stopped, because one before it may be a helper that is not needed.
     */
    private static UnwrittenMethod next(Scorecard card, List<TestScore> tests) {
        Optional<StepProgress> step = card.steps().stream()
                .filter(one -> tests.stream().anyMatch(test -> one.tests().contains(test.id())))
                .findFirst();
        Optional<UnwrittenMethod> firstOfStep =
                step.flatMap(one -> one.unwritten().stream().findFirst());
        List<UnwrittenMethod> reached = tests.stream()
                .filter(test -> card.stepOf(test).equals(step))
                .flatMap(test -> test.stub().stream())
                .toList();
        // A stress test calls the methods in any order, so the one that it reaches says nothing about the order of
        // work.
        boolean followsHandout = step.filter(one -> one.state() == StepProgress.State.NOT_STARTED)
                        .isPresent()
                || StressSummary.isStress(tests.getFirst());
        return firstOfStep
                .filter(_ -> followsHandout)
                .or(() -> card.unwritten().stream().filter(reached::contains).findFirst())
                .or(() -> firstOfStep)
                .orElse(card.unwritten().getFirst());
    }

    /** What to do if there is no bug to fix first. */
    String advice() {
        return "Next, write %s (%s).".formatted(Sentences.line(next.name()), Failures.Place.of(next));
    }
}
