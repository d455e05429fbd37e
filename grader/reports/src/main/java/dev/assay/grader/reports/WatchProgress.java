package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code check --watch} knows about the steps, although a save runs only some of the tests.
 *
 * @param lab lists all tests of a complete check
 * @param card the latest check
 * @param known the last result of each test that has run in this session, by id, unless a save may have changed it
 */
record WatchProgress(LabManifest lab, Scorecard card, Map<String, TestScore> known) {
    /** The steps that have tests, including those that did not run. */
    List<Step> steps() {
        return lab.guidance().steps().stream()
                .filter(step -> lab.tests().stream().anyMatch(step::has))
                .toList();
    }

    /** The results of a step's tests in the latest check. */
    List<TestScore> current(Step step) {
        List<String> ids = idsOf(step);
        return card.tests().stream().filter(test -> ids.contains(test.id())).toList();
    }

    /** The last results of a step's other tests. */
    List<TestScore> earlier(Step step) {
        return idsOf(step).stream()
                .filter(id -> !hasRun(id) && known.containsKey(id))
                .map(known::get)
                .toList();
    }

    List<TestScore> last(Step step) {
        return Stream.concat(current(step).stream(), earlier(step).stream()).toList();
    }

    /** How many tests of a step have no known result. */
    int notRun(Step step) {
        return idsOf(step).size() - last(step).size();
    }

    boolean isFinished(Step step) {
        return last(step).stream().filter(WatchProgress::isSettled).count()
                == idsOf(step).size();
    }

    /** The result of a step that has {@link #earlier} results, marked as such. */
    String earlierResult(Step step) {
        List<TestScore> tests = last(step);
        String count = StepText.passed(tests) + (notRun(step) == 0 ? "" : ", %d not run".formatted(notRun(step)));
        long waiting = count(tests, TestScore::waits);
        boolean awaitsGrading = !step.parts().isEmpty()
                && lab.guidance().closed().containsAll(step.parts())
                && tests.stream().noneMatch(test -> step.parts().contains(test.part()));
        String finished = waiting > 0 ? waiting + " waiting" : awaitsGrading ? "answered" : "passed";
        String result =
                isFinished(step) ? finished : tests.stream().allMatch(TestScore::notStarted) ? "not started" : count;
        return result + (current(step).isEmpty() ? " (earlier)" : " (some earlier)");
    }

    /** Whether the latest check has run all tests, and all have passed. */
    boolean hasPassed() {
        return notRun() == 0 && Sentences.allPassed(card) && Sentences.passedCount(card) > 0;
    }

    /** The progress in a sentence or two, which are complete without the lines of the steps. */
    String summary() {
        Optional<Step> next = nextStep();
        String points = card.max() == 0 || notRun() > 0
                ? ""
                : " Points%s: %s.".formatted(next.isPresent() ? " in all steps" : "", Sentences.total(card));
        return next.map(this::summary).orElseGet(this::summaryOfRun) + points;
    }

    private String summary(Step step) {
        List<TestScore> tests = current(step);
        long passedEarlier = count(earlier(step), WatchProgress::hasPassed);
        String counts = Stream.of(
                        count(tests, WatchProgress::hasPassed) + " passed",
                        count(tests, test -> !isSettled(test)) + " failing",
                        count(tests, TestScore::waits) + " waiting",
                        passedEarlier + " passed earlier",
                        idsOf(step).size() - tests.size() - passedEarlier + " not run")
                .filter(count -> !count.startsWith("0 "))
                .collect(Collectors.joining(", "));
        return "Step %s is unfinished: %s.".formatted(Sentences.line(step.id()), counts);
    }

    private String summaryOfRun() {
        long passed = Sentences.passedCount(card);
        if (notRun() == 0) {
            return Sentences.passed(card);
        }
        List<String> steps = steps().stream()
                .filter(step -> current(step).isEmpty())
                .map(step -> Sentences.line(step.id()))
                .toList();
        String including = steps.isEmpty()
                ? ""
                : ", including step%s %s".formatted(steps.size() == 1 ? "" : "s", String.join(", ", steps));
        long failing = count(card.tests(), test -> !isSettled(test));
        String counts = failing == 0 ? Sentences.passed(card) : "%d passed, %d failing,".formatted(passed, failing);
        return "%s %d not run%s.".formatted(counts, notRun(), including);
    }

    /** For example {@code B.1 done. Next: B.2 (Fit the limits)}; empty unless the next step has tasks. */
    Optional<String> nextTask() {
        return nextStep().filter(step -> !step.tasks().isEmpty()).map(step -> {
            int index = current(step).stream()
                    .filter(test -> !isSettled(test) && !test.isDeferred())
                    .mapToInt(test -> step.taskIndex(test.id()))
                    .min()
                    .orElse(0);
            return Sentences.line("%sNext: %s (%s)"
                    .formatted(
                            doneBefore(step, index)
                                    .map(name -> name + " done. ")
                                    .orElse(""),
                            step.taskIds().get(index),
                            step.tasks().get(index).title()));
        });
    }

    /** The task or step just before a task, if it is known to be finished. */
    private Optional<String> doneBefore(Step step, int task) {
        if (task > 0) {
            List<String> passed = last(step).stream()
                    .filter(WatchProgress::isSettled)
                    .map(TestScore::id)
                    .toList();
            return passed.containsAll(step.tasks().get(task - 1).tests())
                    ? Optional.of(step.taskIds().get(task - 1))
                    : Optional.empty();
        }
        List<Step> before = steps().subList(0, steps().indexOf(step));
        return before.reversed().stream()
                .findFirst()
                .filter(this::isFinished)
                .map(done -> done.tasks().isEmpty()
                        ? "Step " + done.id()
                        : done.taskIds().getLast());
    }

    private Optional<Step> nextStep() {
        return card.nextStep()
                .flatMap(next -> steps().stream()
                        .filter(step -> step.id().equals(next.id()))
                        .findFirst());
    }

    private List<String> idsOf(Step step) {
        return lab.entries().stream()
                .filter(step::has)
                .map(LabManifest.Test::id)
                .toList();
    }

    private long notRun() {
        return lab.entries().stream().filter(entry -> !hasRun(entry.id())).count();
    }

    private boolean hasRun(String testId) {
        return card.tests().stream().anyMatch(test -> test.id().equals(testId));
    }

    private static boolean hasPassed(TestScore test) {
        return test.status() == TestStatus.PASSED;
    }

    private static boolean isSettled(TestScore test) {
        return hasPassed(test) || test.waits();
    }

    private static long count(List<TestScore> tests, Predicate<TestScore> isCounted) {
        return tests.stream().filter(isCounted).count();
    }
}
