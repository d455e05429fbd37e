package dev.assay.grader.core.score;

import dev.assay.exam.protocol.Measurement;
import dev.assay.exam.protocol.TestOutput;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.input.lab.RefusedClass;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The grade of a submission, with all that stands in score.json (schema {@code assay/score/v1}), field by field. Points
 * are in hundredths.
 *
 * @param lab which lab it is a grade in
 * @param grader who graded
 * @param submission what was graded
 * @param status whether it could be graded at all
 * @param score the sum over all parts; 0 if it could not be graded
 * @param max what was to be had
 * @param parts the lab's parts in their order
 * @param tests the lab's tests in their order
 * @param diagnostics what the compiler, or whoever took the submission in, said about it
 * @param refusals why it was not admitted; empty if it was
 * @param unwritten the methods that still throw the skeleton's exception, in the handout's order; empty unless a test
 *     has stopped at one
 * @param steps the progress in each step that has a test here, in the order of work; empty for a lab without steps
 * @param missedLines the lines that coverage goals measure and the student's tests miss, sorted by place
 * @param sensitiveUses what staff should review, sorted by place; empty in a scorecard for students
 * @param isSelection whether a check ran only some of the tests; not stored in score.json
 */
public record Scorecard(
        LabName lab,
        Grader grader,
        SubmissionName submission,
        Status status,
        int score,
        int max,
        List<PartScore> parts,
        List<TestScore> tests,
        List<Diagnostic> diagnostics,
        List<Refusal> refusals,
        List<UnwrittenMethod> unwritten,
        List<StepProgress> steps,
        List<MissedLine> missedLines,
        List<SensitiveUse> sensitiveUses,
        boolean isSelection) {

    /** The rule of the entries that are goals for the student's tests. */
    public static final String GOAL = "student-tests";

    /** The rule of the tests that the CPU-time backstop stopped or kept from running. */
    public static final String CPU_TIME = Outcome.CPU_TIME;

    /** The rules of the limits that are measured on the real machine. */
    public static final List<String> MACHINE_RULES = List.of(CPU_TIME, Outcome.HEAP);

    /** The rule of a test whose failure may be the fault of the loopback network, so that staff should review it. */
    public static final String UNSUPPORTED_CALL = "UNSUPPORTED_CALL";

    /** The rule of a test that passed, but is skipped because a method that it trusts accepts something wrong. */
    public static final String TRUSTED_METHOD = "TRUSTED_METHOD";

    /** The rules of the tests that reached a forbidden call or an exit. */
    private static final List<String> REFUSAL_RULES = List.of("FORBIDDEN", "EXIT");

    /** Copies the lists. */
    public Scorecard {
        parts = List.copyOf(parts);
        tests = List.copyOf(tests);
        diagnostics = List.copyOf(diagnostics);
        refusals = List.copyOf(refusals);
        unwritten = List.copyOf(unwritten);
        steps = List.copyOf(steps);
        missedLines = List.copyOf(missedLines);
        sensitiveUses = List.copyOf(sensitiveUses);
    }

    /** A scorecard of all tests. */
    public Scorecard(
            LabName lab, Grader grader, SubmissionName submission, Status status, int score, int max,
            List<PartScore> parts, List<TestScore> tests, List<Diagnostic> diagnostics, List<Refusal> refusals,
            List<UnwrittenMethod> unwritten, List<StepProgress> steps, List<MissedLine> missedLines) {
        this(lab, grader, submission, status, score, max, parts, tests, diagnostics, refusals, unwritten, steps, missedLines, List.of(), false);
    }

    /** The same scorecard with another view of its tests. */
    public Scorecard withTests(List<TestScore> others) {
        return new Scorecard(
                lab, grader, submission, status, score, max, parts, others, diagnostics, refusals,
                others.stream().anyMatch(TestScore::notStarted) ? unwritten : List.of(), steps, missedLines, sensitiveUses, isSelection);
    }

    /** The same scorecard with other uses for staff to review. */
    public Scorecard withSensitiveUses(List<SensitiveUse> uses) {
        return new Scorecard(
                lab, grader, submission, status, score, max, parts, tests, diagnostics, refusals, unwritten, steps, missedLines,
                uses, isSelection);
    }

    /**
     * The scorecard under an assignment's title and on its scale, for display only. Each score is rounded separately.
     *
     * @param points what a full score is worth; positive
     */
    public Scorecard asAssignment(String title, int points) {
        Iterator<Integer> ofParts = Overrides.share(points, parts.stream().map(PartScore::max).toList()).iterator();
        List<PartScore> newParts = new ArrayList<>();
        List<TestScore> newTests = new ArrayList<>(tests);
        for (PartScore part : parts) {
            int partMax = ofParts.next();
            newParts.add(new PartScore(part.id(), part.title(), rescaled(part.score(), part.max(), partMax), partMax));
            Iterator<Integer> ofTests = Overrides.share(
                    partMax, tests.stream().filter(test -> test.part().equals(part.id())).map(TestScore::max).toList()).iterator();
            newTests.replaceAll(test -> test.part().equals(part.id()) ? test.outOf(ofTests.next()) : test);
        }
        return new Scorecard(
                new LabName(lab.id(), title, lab.version(), lab.digest(), lab.overrides(), lab.runtime(), lab.skeletonDigest()), grader, submission,
                status, Points.scaled(score, points), points, newParts, newTests, diagnostics, refusals, unwritten, steps, missedLines,
                sensitiveUses, false);
    }

    /**
     * The scorecard of a selection of tests, in which each step knows how many of its tests were left out.
     *
     * @param whole lists the tests that the command runs without a selection
     */
    public Scorecard asSelectionOf(LabManifest whole) {
        List<LabManifest.Test> leftOut = whole.entries().stream()
                .filter(entry -> tests.stream().noneMatch(test -> test.id().equals(entry.id())))
                .toList();
        List<StepProgress> counted = steps.stream()
                .map(step -> step.withUnselected(leftOut.stream().filter(whole.guidance().step(step.id()).orElseThrow()::has).count()))
                .toList();
        return new Scorecard(lab, grader, submission, status, score, max, parts, tests, diagnostics, refusals, unwritten, counted, missedLines,
                sensitiveUses, !leftOut.isEmpty());
    }

    private static int rescaled(int score, int max, int newMax) {
        return max == 0 ? 0 : (int) Math.round((double) score * newMax / max);
    }

    /** The refused classes of the whole submission, sorted by name. They say nothing about what a test reached. */
    public List<RefusedClass> refusedClasses() {
        return refusals.stream()
                .flatMap(one -> one.classes().stream())
                .distinct()
                .sorted(Comparator.comparing(RefusedClass::name))
                .toList();
    }

    /** Whether a test has lost points to a forbidden call or an exit. A goal loses them through the student's own tests. */
    public boolean wasRefused(TestScore test) {
        String ofStudentTests = dev.assay.grader.bytecode.admit.Refusal.Rule.STUDENT_TEST.id();
        return test.isGoal()
                ? test.score() < test.max() && refusals.stream().anyMatch(one -> one.rule().equals(ofStudentTests))
                : test.rule().filter(REFUSAL_RULES::contains).isPresent();
    }

    /** The step that a test belongs to, if any. */
    public Optional<StepProgress> stepOf(TestScore test) {
        return steps.stream().filter(step -> step.tests().contains(test.id())).findFirst();
    }

    /** The first step that is neither passed nor deferred. */
    public Optional<StepProgress> nextStep() {
        return steps.stream().filter(step -> step.state() != StepProgress.State.PASSED && step.state() != StepProgress.State.DEFERRED)
                .findFirst();
    }

    /**
     * A method that still has a stub of the skeleton.
     *
     * @param name for example {@code Gate.respond}
     * @param line the stub's line in the file, counted from 1
     */
    public record UnwrittenMethod(String name, String file, int line) {}

    /**
     * A line of the program that the student's tests do not cover in full.
     *
     * @param line counted from 1
     * @param wasRun whether a test ran it, so that only some of its branches are missed
     */
    public record MissedLine(String file, int line, boolean wasRun, int coveredBranches, int branches) {}

    /**
     * Whether the CPU-time backstop stopped a test. Such a grade is not a pure function of its inputs: it must not be
     * reused from a cache, and the instructor should review it.
     */
    public boolean dependsOnMachine() {
        return tests.stream().anyMatch(TestScore::dependsOnMachine);
    }

    /**
     * A lab, to the byte.
     *
     * @param digest see {@link GradeInputs#labDigest}
     * @param overrides what the instructor wants otherwise than the lab states it; empty if nothing
     * @param skeletonDigest see {@link GradeInputs#skeletonDigest}
     */
    public record LabName(String id, String title, String version, String digest, Optional<String> overrides,
            Optional<String> runtime, Optional<String> skeletonDigest) {

        /** Whether the same submission can get another result, because it ran with real threads, time and randomness. */
        public boolean canVary() {
            return !has(Capability.METERING);
        }

        /** Whether labs of this one's kind and runtime have a capability. */
        public boolean has(Capability capability) {
            return capability.isOf(runtime.map(word -> JUnitRuntime.valueOf(word.toUpperCase(Locale.ROOT))));
        }
    }

    /**
     * A grader, to the byte.
     *
     * @param version see {@link GradeInputs#graderVersion}
     * @param jdk see {@link GradeInputs#jdk}
     */
    public record Grader(String version, String jdk) {}

    /**
     * A submission, to the byte.
     *
     * @param digest SHA-256 over its sources, 64 hexadecimal digits; empty if it could not even be taken in
     * @param files its sources, sorted by path
     */
    public record SubmissionName(Optional<String> digest, List<FileName> files) {
        /** Copies the list. */
        public SubmissionName {
            files = List.copyOf(files);
        }
    }

    /**
     * A source of the submission.
     *
     * @param path relative, with slashes
     * @param digest SHA-256 of its text, 64 hexadecimal digits
     */
    public record FileName(String path, String digest) {}

    /** Whether a submission could be graded. */
    public enum Status {
        /** Its tests have run. */
        GRADED,
        /** It cannot be taken in, does not compile, or was not admitted. */
        UNGRADABLE;

        /** As written in score.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Where to look for the cause of a failure.
     *
     * @param step the id of the violated rule's step, if that comes before the test's
     * @param stress the id of the stress test in whose workload a graded test has failed
     * @param suggestsStress whether it is a hidden failure that the lab's stress tests may find too
     * @param laterCode what the test ran of a later step; not stored in score.json
     */
    public record Cause(Optional<String> step, Optional<String> stress, boolean suggestsStress, Optional<LaterCode> laterCode) {
        /** A cause without later code. */
        public Cause(Optional<String> step, Optional<String> stress, boolean suggestsStress) {
            this(step, stress, suggestsStress, Optional.empty());
        }

        /** Nothing is known. */
        public static final Cause UNKNOWN = new Cause(Optional.empty(), Optional.empty(), false);
    }

    /** What was reached in a part. */
    public record PartScore(String id, String title, int score, int max) {}

    /** How a test has ended. */
    public enum TestStatus {
        /** Every schedule kept every rule. */
        PASSED,
        /** A rule was broken. */
        FAILED,
        /** A test that it needs has not passed, so it was not run. */
        SKIPPED,
        /** The submission has used up its fuel, its memory or its stack. */
        SPENT,
        /** It was not run, because nothing was run, or because nobody asked for it. */
        UNGRADED;

        /** As written in score.json. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What was reached in a test.
     *
     * @param id the test's id
     * @param part the id of its part
     * @param title what it shows
     * @param isHidden whether students do not have its source
     * @param status how it has ended
     * @param score all of {@code max} or nothing, except for a proportional goal
     * @param max what it is worth
     * @param schedules how many simulated runs it consists of
     * @param schedule which of them failed, counted from 0
     * @param rule the rule that was broken
     * @param message a sentence or more about that
     * @param file the student's file in which it happened
     * @param line the line in it, counted from 1
     * @param hint help from the lab's author; only if it has failed
     * @param trace where the recording of the failure lies, relative to score.json
     * @param needs ids of the tests that it needs
     * @param statement what students read in place of the message if the test is hidden: fixed text without values
     * @param startHere whether it is the failure that is closest to the cause; true of at most one test
     * @param notStarted whether it stopped at a stub of the skeleton, or failed in a step that is not started
     * @param stub the stub at which it stopped, or else one that it ran through before it failed
     * @param measurement the counts of the efficiency assertion that has failed, or of the last one in a test that has passed
     * @param output what the reported run has printed. It is not part of the grade, so score.json does not have it
     * @param cause where to look for the cause of its failure
     */
    public record TestScore(
            String id,
            String part,
            String title,
            boolean isHidden,
            TestStatus status,
            int score,
            int max,
            int schedules,
            OptionalInt schedule,
            Optional<String> rule,
            Optional<String> message,
            Optional<String> file,
            OptionalInt line,
            Optional<String> hint,
            Optional<String> trace,
            List<String> needs,
            Optional<String> statement,
            boolean startHere,
            boolean notStarted,
            Optional<UnwrittenMethod> stub,
            Optional<Measurement> measurement,
            TestOutput output,
            Cause cause) {

        /** A result without a measurement and output. */
        public TestScore(
                String id, String part, String title, boolean isHidden, TestStatus status, int score, int max,
                int schedules, OptionalInt schedule, Optional<String> rule, Optional<String> message,
                Optional<String> file, OptionalInt line, Optional<String> hint, Optional<String> trace,
                List<String> needs, Optional<String> statement, boolean startHere, boolean notStarted,
                Optional<UnwrittenMethod> stub) {
            this(
                    id, part, title, isHidden, status, score, max, schedules, schedule, rule, message, file, line,
                    hint, trace, needs, statement, startHere, notStarted, stub, Optional.empty(), TestOutput.NONE, Cause.UNKNOWN);
        }
        /** A result without a statement. */
        public TestScore(
                String id, String part, String title, boolean isHidden, TestStatus status, int score, int max,
                int schedules, OptionalInt schedule, Optional<String> rule, Optional<String> message,
                Optional<String> file, OptionalInt line, Optional<String> hint, Optional<String> trace,
                List<String> needs) {
            this(
                    id, part, title, isHidden, status, score, max, schedules, schedule, rule, message, file, line,
                    hint, trace, needs, Optional.empty(), false, false, Optional.empty());
        }

        /** The same result without a recording. */
        public TestScore withoutTrace() {
            return new TestScore(
                    id, part, title, isHidden, status, score, max, schedules, schedule, rule, message, file, line,
                    hint, Optional.empty(), needs, statement, startHere, notStarted, stub, measurement, output, cause);
        }

        /** The same share of another maximum. A test with points keeps some, so that it does not become a stretch goal. */
        TestScore outOf(int points) {
            int newMax = Math.max(1, points);
            return max == 0 ? this : new TestScore(
                    id, part, title, isHidden, status, rescaled(score, max, newMax), newMax, schedules, schedule, rule, message,
                    file, line, hint, trace, needs, statement, startHere, notStarted, stub, measurement, output, cause);
        }

        /** The same result without counts. */
        TestScore withoutMeasurement() {
            return new TestScore(
                    id, part, title, isHidden, status, score, max, schedules, schedule, rule, message, file, line,
                    hint, trace, needs, statement, startHere, notStarted, stub, Optional.empty(), output, cause);
        }

        /** Copies the list. */
        public TestScore {
            needs = List.copyOf(needs);
        }

        /** Whether the CPU-time backstop or the real heap stopped this test or kept it from running. */
        public boolean dependsOnMachine() {
            return status == TestStatus.SPENT && rule.filter(MACHINE_RULES::contains).isPresent();
        }

        /** Whether it failed after a call that the loopback network refuses, and that the reference does not make. */
        public boolean followsUnsupportedCall() {
            return rule.equals(Optional.of(UNSUPPORTED_CALL));
        }

        /** Whether it passed only by the word of a method that accepts what the solution's rejects. */
        public boolean isDistrusted() {
            return rule.equals(Optional.of(TRUSTED_METHOD));
        }

        /** Whether it is a goal for the student's tests, which has a message even if it has passed. */
        public boolean isGoal() {
            return rule.equals(Optional.of(GOAL));
        }

        /** Whether it is skipped because it stopped at a later step's stub, in code that grading takes from the reference. */
        public boolean waits() {
            return has(LaterCode.Effect.WAITS);
        }

        /** Whether it failed after running code of a later step whose own failures come first. */
        public boolean isDeferred() {
            return has(LaterCode.Effect.DEFERS_FAILURE);
        }

        private boolean has(LaterCode.Effect effect) {
            return cause.laterCode().filter(code -> code.effect() == effect).isPresent();
        }

        /** Whether it was run, and has not passed. */
        public boolean hasFailed() {
            return status == TestStatus.FAILED || status == TestStatus.SPENT;
        }

        /** Whether it has passed and has output or a trace to show, which only {@code check --test} asks for. */
        public boolean isShownPass() {
            return status == TestStatus.PASSED && (trace.isPresent() || !output.isEmpty());
        }

        /** Whether it is there for those who want more: a hidden test without points. Failing it is no failure. */
        public boolean isStretchGoal() {
            return isHidden && max == 0;
        }

        /** Whether it earns nothing because of a code rule or a trusted method, although it did not fail. Its message says why. */
        public boolean isNotCounted() {
            return status == TestStatus.SKIPPED && rule.isPresent();
        }
    }

    /**
     * What the compiler said, or whoever took the submission in.
     *
     * @param file path of the source; empty if it concerns the submission as a whole
     * @param line counted from 1; 0 if it concerns the whole file
     * @param column counted from 1; 0 if it concerns the whole line
     * @param severity {@code error} or {@code warning}
     * @param message a sentence or more
     */
    public record Diagnostic(String file, int line, int column, String severity, String message) {}

    /**
     * Why a submission was not admitted.
     *
     * @param file path of the source; empty if it concerns the submission as a whole
     * @param line counted from 1; 0 if it concerns the whole file
     * @param rule which rule of admission it breaks
     * @param message a sentence about it
     * @param instead what to do in its place
     * @param classes the classes that are refused there; known only in the standard runtime, since version 0.11.0
     */
    public record Refusal(String file, int line, String rule, String message, String instead, List<RefusedClass> classes) {
        /** A refusal that names no classes. */
        public Refusal(String file, int line, String rule, String message, String instead) {
            this(file, line, rule, message, instead, List.of());
        }
    }
}
