package dev.assay.grader.course.model;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.CodeRule;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.RefusedClass;
import dev.assay.grader.reports.NotStarted;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a score.json says, as far as a class is concerned with it. Points are hundredths, as there.
 *
 * @param labTitle the lab's name for people
 * @param isGraded whether the tests have run; without that the score is 0 and says nothing about them
 * @param score what was reached, from 0 to {@code max}
 * @param tests all tests of the lab, public ones too
 * @param problem the first thing that kept it from being graded; empty if nothing did
 * @param isMetered whether its lab counts instructions
  * @param isImported whether its lab was imported from a JUnit project, whose author did not choose the allow-list
 * @param refusedClasses see {@link Scorecard#refusedClasses}
 * @param isMisread whether its sources had bytes outside comments that could not be decoded
 */
public record StoredScore(
        String labTitle, boolean isGraded, int score, int max, List<Test> tests, Optional<String> problem,
        boolean isMetered, boolean isImported, List<RefusedClass> refusedClasses, boolean isMisread) {
    /** Copies the lists. */
    public StoredScore {
        tests = List.copyOf(tests);
        refusedClasses = List.copyOf(refusedClasses);
    }

    /** A score without refused classes. */
    public StoredScore(
            String labTitle, boolean isGraded, int score, int max, List<Test> tests, Optional<String> problem,
            boolean isMetered) {
        this(labTitle, isGraded, score, max, tests, problem, isMetered, !isMetered, List.of(), false);
    }

    /** The same score with each test result replaced. */
    public StoredScore withTests(UnaryOperator<Test> replacement) {
        List<Test> replaced = tests.stream().map(replacement).toList();
        return new StoredScore(
                labTitle, isGraded, score, max, replaced, problem, isMetered, isImported, refusedClasses, isMisread);
    }

    /** A score of which only the total is known, in hundredths of a point. */
    public static StoredScore assumed(int total) {
        return new StoredScore("", true, total, LabManifest.MAX_POINTS, List.of(), Optional.empty(), true);
    }

    /** Whether it is lower than an earlier score, in total or in one test, or has a new failure that could trigger a cap. */
    public boolean hasLostPointsOf(StoredScore earlier) {
        return score < earlier.score
                || earlier.tests.stream().anyMatch(old -> test(old.id()).map(Test::score).orElse(0) < old.score())
                || (earlier.isGraded && tests.stream().filter(Test::ranAndFailed).anyMatch(now -> earlier.test(now.id())
                        .filter(old -> old.ranAndFailed() && old.rule().equals(now.rule()))
                        .isEmpty()));
    }

    /** The tests whose status differs from that in an earlier score, as in "A1 passed -> failed, A2 new, failed". */
    public String changesSince(StoredScore earlier) {
        List<String> changed = new ArrayList<>();
        for (Test old : earlier.tests) {
            String now = test(old.id()).map(Test::status).orElse("removed");
            if (!now.equals(old.status())) {
                changed.add("%s %s -> %s".formatted(old.id(), old.status(), now));
            } else if (old.hasFailed() && !old.rule().equals(test(old.id()).flatMap(Test::rule))) {
                changed.add(old.id() + " violates another rule");
            }
        }
        tests.stream()
                .filter(now -> earlier.test(now.id()).isEmpty())
                .forEach(now -> changed.add("%s new, %s".formatted(now.id(), now.status())));
        return changed.isEmpty() ? "the test weights changed" : String.join(", ", changed);
    }

    /** The score if the tests that reached a forbidden call or an exit had passed. Other labs state what is forbidden. */
    public StoredScore withoutRefusals() {
        return isImported ? passing(Test::wasRefused) : this;
    }

    /** The score if the tests that were stopped at a limit of the machine had passed. */
    public StoredScore withoutMachineLimits() {
        return passing(Test::wasStoppedByMachine);
    }

    /** The score that JUnit gives, which believes the student's {@code equals} and checkers. */
    public StoredScore withTrust() {
        return withPassed(Test::isDistrusted);
    }

    /** The tests that passed, but lost their points because a method that they trust accepts something wrong. */
    public List<Test> distrustedTests() {
        return tests.stream().filter(Test::isDistrusted).toList();
    }

    /** The most that it could be if Assay had stopped no test and no call, and had read every character. */
    public StoredScore upperBound() {
        return testsWithUnsupportedCalls().isEmpty() && !isMisread
                ? withoutRefusals().withoutMachineLimits().withTrust()
                : assumed(max);
    }

    /** The score if these tests had passed, and so had those that waited for another. */
    private StoredScore passing(Predicate<Test> isStopped) {
        return tests.stream().noneMatch(isStopped)
                ? this
                : withPassed(isStopped.or(test -> test.status().equals("skipped") && test.rule().isEmpty()));
    }

    private StoredScore withPassed(Predicate<Test> passes) {
        if (tests.stream().noneMatch(passes)) {
            return this;
        }
        List<Test> best = tests.stream()
                .map(test -> passes.test(test)
                        ? new Test(test.id(), test.title(), "passed", test.max(), test.max(), Optional.empty(), Optional.empty(), false)
                        : test)
                .toList();
        int total = best.stream().mapToInt(Test::score).sum();
        return new StoredScore(labTitle, isGraded, total, max, best, problem, isMetered, isImported, refusedClasses, isMisread);
    }

    /** What came of a test; empty if there was no such test. */
    public Optional<Test> test(String id) {
        return tests.stream().filter(test -> test.id().equals(id)).findFirst();
    }

    /** Whether a test ran out of processor time or heap, so that another machine could give another score. */
    public boolean dependsOnMachine() {
        return machineLimit().isPresent();
    }

    /** The id of the first such test, and the first sentence of its message. */
    public Optional<String> machineLimit() {
        return tests.stream()
                .filter(Test::wasStoppedByMachine)
                .map(test -> test.id() + test.message().map(text -> ": " + text.split("\\.(\\s|$)", 2)[0]).orElse(""))
                .findFirst();
    }

    /** The ids of the tests that failed after a call that the loopback network does not support. */
    public List<String> testsWithUnsupportedCalls() {
        return tests.stream()
                .filter(test -> test.rule().equals(Optional.of(Scorecard.UNSUPPORTED_CALL)))
                .map(Test::id)
                .toList();
    }

    /**
     * What came of a test.
     *
     * @param status the word of score.json: {@code passed}, {@code failed}, {@code skipped}, {@code spent}, {@code
     *     ungraded}
     * @param rule which rule was broken; empty if none was
     * @param message the sentence about it
     * @param isNotStarted whether it needs code that the student has not written yet
     * @param wasRefused see {@link Scorecard#wasRefused}
     * @param part the id of its part; empty if that is unknown
     * @param isStretchGoal whether it is hidden and has no points
     */
    public record Test(
            String id,
            String title,
            String status,
            int score,
            int max,
            Optional<String> rule,
            Optional<String> message,
            boolean isNotStarted,
            boolean wasRefused,
            String part,
            boolean isStretchGoal) {
        /** The result of a test that has lost no points to a forbidden call. */
        public Test(
                String id, String title, String status, int score, int max, Optional<String> rule, Optional<String> message,
                boolean isNotStarted) {
            this(id, title, status, score, max, rule, message, isNotStarted, false, "", false);
        }

        /** Whether it has failed, and was not merely kept from running because earlier tests used up the CPU time. */
        public boolean ranAndFailed() {
            return hasFailed() && !(wasStoppedByMachine() && message.equals(Optional.of(Outcome.NOT_RUN)));
        }

        /** The id under which the lab lists its {@link #rule}. A code rule is an entry of its own. */
        public Optional<String> brokenRule() {
            return rule.map(one -> one.equals(CodeRule.VIOLATED) ? id : one);
        }

        /** Whether it cost points, or would have, if it had any. */
        public boolean hasFailed() {
            return status.equals("failed") || status.equals("spent");
        }

        private boolean isDistrusted() {
            return rule.equals(Optional.of(Scorecard.TRUSTED_METHOD));
        }

        private boolean wasStoppedByMachine() {
            return status.equals("spent") && rule.filter(Scorecard.MACHINE_RULES::contains).isPresent();
        }

        /** Whether it is worth points, and failed in code that the student has written. */
        public boolean showsBug() {
            return max > 0 && hasFailed() && !isNotStarted;
        }
    }

    /**
     * Reads a score.json.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static StoredScore read(byte[] scoreJson) {
        Scorecard card = ScoreJson.read(scoreJson);
        List<Scorecard.TestScore> waiting = NotStarted.of(card).map(NotStarted::tests).orElse(List.of());
        List<Test> tests = card.tests().stream()
                .map(test -> new Test(
                        test.id(), test.title(), test.status().word(), test.score(), test.max(), test.rule(), test.message(),
                        test.notStarted() || waiting.contains(test), card.wasRefused(test), test.part(), test.isStretchGoal()))
                .toList();
        return new StoredScore(
                card.lab().title(),
                card.status() == Scorecard.Status.GRADED,
                card.score(),
                card.max(),
                tests,
                problem(card),
                card.lab().has(Capability.METERING),
                card.lab().has(Capability.LINKED_TESTS),
                card.refusedClasses(),
                card.diagnostics().stream().map(Scorecard.Diagnostic::message).anyMatch(SubmittedSources.UNDECODABLE::equals));
    }

    /** Hundredths of a point as people read them: 94, 93.5. */
    public static String points(int hundredths) {
        return BigDecimal.valueOf(hundredths, 2).stripTrailingZeros().toPlainString();
    }

    private static Optional<String> problem(Scorecard card) {
        return Stream.concat(
                        card.refusals().stream().map(one -> place(one.file(), one.line()) + one.message()),
                        card.diagnostics().stream()
                                .filter(one -> one.severity().equals("error"))
                                .map(one -> place(one.file(), one.line()) + one.message()))
                .findFirst();
    }

    private static String place(String file, int line) {
        return file.isEmpty() ? "" : file + ":" + line + ": ";
    }
}
