package dev.assay.grader.reports;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.core.score.StepProgress;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.lab.Capability;
import java.util.List;
import java.util.Optional;

/** What to do after a grade or a check. */
public final class Advice {
    /** The summary of a run without tests, such as a check of a lab whose tests are all hidden. */
    public static final String NO_TESTS =
            "No tests were run, so your code has only been compiled. Hidden tests run when your submission is graded.";

    /** What reports say about the standard runtime. */
    public static final String STANDARD_RUNTIME = "Standard runtime: threads, time and randomness are real, so results can vary.";

    private static final int MOST_ID_CHARS = 100;

    private Advice() {}

    /** One to three sentences that say where to go on; none where no test has failed or there is no choice. */
    public static Optional<String> of(Scorecard card) {
        Optional<String> points = aboutPoints(card);
        return points.isPresent() && hasFullScore(card)
                ? points
                : next(card).map(advice -> points.map(text -> text + " " + advice).orElse(advice));
    }

    /** Whether every student has Assay's launcher and guides. In a JUnit lab, they may have the instructor's own starter. */
    public static boolean hasAssayProject(Scorecard card) {
        return !card.lab().has(Capability.IMPORTED_MATERIALS);
    }

    static boolean hasFullScore(Scorecard card) {
        return card.max() > 0 && card.score() == card.max();
    }

    /** Says where points were lost if the first failure is elsewhere, such as in the step of an earlier checkpoint. */
    static Optional<String> aboutPoints(Scorecard card) {
        if (card.isSelection()) {
            // The tests that did not run may lose points to the same bug.
            return Optional.empty();
        }
        if (hasFullScore(card)) {
            // A test with points can have failed at no cost if staff have corrected it.
            return start(card).map(_ -> Failures.of(card).stream().anyMatch(test -> test.max() > 0)
                    ? "The failed tests cost no points."
                    : "All graded tests passed; the failed tests carry no points.");
        }
        List<String> lost = card.parts().stream().filter(part -> part.score() < part.max()).map(Scorecard.PartScore::id).toList();
        return start(card).flatMap(card::stepOf)
                .filter(_ -> card.lab().overrides().isPresent() && !lost.isEmpty())
                .filter(step -> card.tests().stream().noneMatch(test -> test.max() > 0 && step.tests().contains(test.id())))
                .map(step -> Sentences.line("You lost points in %s %s. Step %s has no points here, but later steps need it."
                        .formatted(lost.size() == 1 ? "part" : "parts", String.join(", ", lost), step.id())));
    }

    private static Optional<String> next(Scorecard card) {
        Optional<String> ofStep = card.nextStep().flatMap(step -> ofStep(card, step));
        if (ofStep.isPresent()) {
            return ofStep;
        }
        if (start(card).isEmpty()) {
            return NotStarted.of(card).map(NotStarted::advice);
        }
        if (card.tests().size() == 1) {
            return start(card).filter(TestScore::isHidden).map(test -> forHidden(card, test));
        }
        return start(card).map(test -> where(card, test) + (test.isHidden() ? " " + forHidden(card, test) : ""));
    }

    /** The summary of a run in which this many tests have passed and none has failed. */
    public static String allPassed(Scorecard card, int count) {
        boolean hasOwn = card.tests().stream().anyMatch(test -> test.id().startsWith(ExaminationOrder.OWN_PREFIX));
        // A project may include the graded tests, which have points.
        boolean hasGraded = card.max() > 0 || card.tests().stream().anyMatch(TestScore::isHidden);
        String kind = hasGraded ? "" : hasOwn ? "public and own " : "public ";
        return card.isSelection()
                ? "%d of %d selected tests passed.".formatted(count, count)
                : "All %d %stests passed.".formatted(count, kind);
    }

    /** Whether the student should write the next step's code before looking at this failure of a later step. */
    static boolean canWait(Scorecard card, TestScore test) {
        return NotStarted.of(card).isPresent()
                && card.nextStep().filter(step -> !step.tests().contains(test.id())).isPresent();
    }

    /** The next step's failure, or else the method that its tests need. */
    private static Optional<String> ofStep(Scorecard card, StepProgress step) {
        Optional<TestScore> start = start(card);
        // A grade starts with a public failure, even if a hidden test of an earlier step fails.
        boolean stepHasBug = Failures.of(card).stream().anyMatch(test -> step.tests().contains(test.id()));
        if (start.isPresent() && (stepHasBug || NotStarted.of(card).isEmpty())) {
            TestScore test = start.get();
            return Optional.of("Start with %s%s.%s%s".formatted(
                    id(test),
                    stepToFix(card, test),
                    test.stub().map(stub -> " It runs %s, which still has a TODO.".formatted(Sentences.line(stub.name()))).orElse(""),
                    test.isHidden() ? " " + forHidden(card, test) : ""));
        }
        return NotStarted.of(card).map(work -> "%s It is needed for %s.%s".formatted(
                work.advice(),
                Sentences.name(step),
                start.map(later -> " The failure of %s can wait until then.".formatted(id(later))).orElse("")));
    }

    private static String stepToFix(Scorecard card, TestScore test) {
        return card.steps().stream()
                .filter(step -> test.cause().step().equals(Optional.of(step.id())))
                .findFirst()
                .map(step -> ", which points to " + Sentences.name(step))
                .or(() -> card.stepOf(test).filter(_ -> isExample(card, test)).map(step -> ", in " + Sentences.name(step)))
                .orElse("");
    }

    /** Public tests are examples of one step. The other tests also run the code of all earlier steps. */
    private static boolean isExample(Scorecard card, TestScore test) {
        return !test.isHidden() && !StressSummary.isStress(test) && (test.max() == 0 || card.lab().has(Capability.PUBLIC_POINTS));
    }

    /** The failure to fix first; never a test that stopped at a stub. Scorecards of earlier versions mark none. */
    static Optional<TestScore> start(Scorecard card) {
        List<TestScore> failures = Failures.of(card);
        return failures.stream().findFirst().filter(_ -> failures.stream().anyMatch(TestScore::startHere) || NotStarted.of(card).isEmpty());
    }

    /** How to find the cause of a failure that a student cannot run. */
    static String forHidden(Scorecard card, TestScore test) {
        if (test.isGoal()) {
            return ("You cannot run %s yourself, because it needs the course's solutions. Compare your tests with the"
                            + " handout: they must accept all that it allows, and check all that it requires.")
                    .formatted(id(test));
        }
        String opening = test.cause().stress()
                .map(stress -> "To reproduce the failure, run `./assay stress --test %s`.".formatted(Sentences.line(stress)))
                .or(() -> Optional.of("To search for the failure, run `./assay stress`.").filter(_ -> test.cause().suggestsStress()))
                .map(command -> command + " If that finds nothing,")
                .orElse("To reproduce the failure,");
        return opening + " write a test for this situation" + (hasAssayProject(card) ? " (docs/how-to/writing-tests.md)." : ".");
    }

    private static String where(Scorecard card, TestScore start) {
        if (start.stub().isPresent()) {
            return "Start with %s. It runs %s, which still has a TODO."
                    .formatted(id(start), Sentences.line(start.stub().get().name()));
        }
        Optional<NotStarted> unwritten = NotStarted.of(card);
        if (unwritten.isPresent()) {
            return "Start with %s. Then write %s.".formatted(id(start), 
                    // The bug may keep tests from reaching the first method, so it counts even if none stopped there.
                    Sentences.line(unwritten.get().methods().getFirst().name()));
        }
        if (Failures.of(card).size() > 1) {
            return "Start with %s.".formatted(id(start));
        }
        boolean somethingWaits = card.tests().stream()
                .anyMatch(test -> test.status() == TestStatus.SKIPPED && !test.isStretchGoal());
        if (card.tests().stream().anyMatch(TestScore::isNotCounted)) {
            return "Start with %s.".formatted(id(start));
        }
        String alone = card.isSelection() ? "Of the selected tests, only %s failed." : "Only %s failed.";
        return (somethingWaits ? "Start with %s. The skipped tests will run once it passes." : alone)
                .formatted(id(start));
    }

    private static String id(TestScore test) {
        return PrintableText.line(test.id(), MOST_ID_CHARS);
    }
}
