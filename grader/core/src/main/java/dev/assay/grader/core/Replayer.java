package dev.assay.grader.core;

import dev.assay.exam.protocol.DebuggerStop;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.exam.protocol.Traced;
import dev.assay.grader.bytecode.admit.Admission;
import dev.assay.grader.bytecode.admit.ReferenceSolution;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.input.trace.ReplayAnswer;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.sandbox.examine.DebugSession;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Lets the run of a trace happen again, on the submission that it was made from or on another one: the same line as for
 * a grade, with one run of one test at its end.
 */
public final class Replayer {
    private final GraderResources resources;
    private final Optional<EarlierSolution> earlier;
    private OwnTests own = OwnTests.NONE;

    /**
     * A replayer for one student's code.
     *
     * @param grader supplies the compiler and the test process of its {@link RepeatedChecks}; the caller closes it
     * @param earlier a student's own solution of an earlier lab, if the runs use one
     */
    public Replayer(Grader grader, Optional<EarlierSolution> earlier) {
        this.resources = grader.resources();
        this.earlier = earlier;
    }

    /**
     * Prepares for the trace of a student's own test, which no manifest lists.
     *
     * @return a stand-in for the test, to pass to {@link #replay} or {@link #debug}
     */
    public LabManifest.Test ownTest(OwnTests tests, TraceFile trace) {
        own = tests;
        return new LabManifest.Test(
                trace.test().id(), OwnTests.PART.id(), trace.test().title(), LabManifest.Visibility.PUBLIC, 0, 1, "",
                LabManifest.Feedback.HINT, List.of(), "");
    }

    /**
     * Whether a trace comes from this build of its lab, and of the grader's standard chance: from a grade, or from a
     * check, which knows the public tests only.
     */
    public static boolean isOfThisBuild(Lab lab, TraceFile trace) {
        return Stream.of(lab, lab.withPublicTests(), lab.withStressTests())
                .anyMatch(build -> GradeInputs.standardLabDigest(build).equals(trace.lab().digest()));
    }

    /** How the one run is made. */
    private interface Way {
        /** Which class files of the submission run. */
        SortedMap<String, byte[]> submission(Admission.Admitted admitted, EarlierSolution.Built beneath);

        /** Which class files of the reference solution run, for tests that ask for it. */
        SortedMap<String, byte[]> reference(Lab lab, SubmissionBuilder builder);

        ExaminationResult run(ExaminationRequest request, FailedRun.Replay replay);
    }

    /** As submissions are graded. */
    private record InSandbox(RepeatedChecks process) implements Way {
        @Override
        public SortedMap<String, byte[]> submission(Admission.Admitted admitted, EarlierSolution.Built beneath) {
            return beneath.with(admitted);
        }

        @Override
        public SortedMap<String, byte[]> reference(Lab lab, SubmissionBuilder builder) {
            return builder.reference(lab);
        }

        @Override
        public ExaminationResult run(ExaminationRequest request, FailedRun.Replay replay) {
            return process.replay(request, replay, ExaminationProgress.NONE);
        }
    }

    /** Without metering, so that a debugger shows what its author has written. */
    private record UnderDebugger(DebugSession session) implements Way {
        @Override
        public SortedMap<String, byte[]> submission(Admission.Admitted admitted, EarlierSolution.Built beneath) {
            return beneath.withUnmetered(admitted);
        }

        @Override
        public SortedMap<String, byte[]> reference(Lab lab, SubmissionBuilder builder) {
            return ReferenceSolution.unmetered(lab);
        }

        @Override
        public ExaminationResult run(ExaminationRequest request, FailedRun.Replay replay) {
            return session.replay(request, replay);
        }
    }

    /**
     * Lets a run happen again, in the sandbox.
     *
     * @param lab the trace's lab
     * @param test the trace's test
     * @param trace has what is needed to let it happen again
     * @param path a folder, a .zip, or {@code git:DIR@REF}
     * @throws Rejected if there is no such thing
     */
    public ReplayResult replay(Lab lab, LabManifest.Test test, TraceFile trace, String path) throws Rejected {
        return replay(lab, test, trace, path, new InSandbox(resources.repeatedChecks));
    }

    /**
     * Lets a run happen again under a debugger: not metered, in a JVM without a sandbox that waits for one. The
     * submission has to pass admission all the same.
     *
     * @param step the trace's event before which the run waits; if empty, it waits at its start
     * @param waiting is told the port of this machine's loopback address at which the JVM waits
     * @see #replay(Lab, LabManifest.Test, TraceFile, String)
     */
    public ReplayResult debug(
            Lab lab, LabManifest.Test test, TraceFile trace, String path, Optional<Traced.Event> step, IntConsumer waiting)
            throws Rejected {
        Optional<DebuggerStop> stop = step.map(event -> new DebuggerStop(event.id(), event.timeNanos()));
        return replay(lab, test, trace, path, new UnderDebugger(new DebugSession(resources.installation, stop, waiting)));
    }

    private ReplayResult replay(Lab lab, LabManifest.Test test, TraceFile trace, String path, Way way) throws Rejected {
        SubmissionBuilder builder = resources.builder;
        SubmissionBuild build = builder.build(lab, path);
        EarlierSolution.Built beneath = earlier.isPresent() ? earlier.get().build(builder) : EarlierSolution.Built.NOTHING;
        if (!beneath.canRun()) {
            return new ReplayResult.Ungradable(beneath.errors(), beneath.refusals());
        }
        if (build instanceof SubmissionBuild.Failed failed) {
            return new ReplayResult.Ungradable(failed.diagnostics(), failed.refusals());
        }
        SubmissionBuild.Ready ready = (SubmissionBuild.Ready) build;
        // What else the test needs to have passed is not asked here.
        ExaminationRequest request = ExaminationRequest.of(lab, way.submission(ready.admitted(), beneath))
                .withReference(way.reference(lab, builder))
                .withTests(List.of(test.withoutNeeds()));
        if (OwnTests.isOwn(test.id())) {
            TestChoice.Chosen chosen = new TestChoice(own, List.of(test.id()))
                    .apply(request.withTests(List.of()), ready.compiled(), resources.compiler, resources.installation);
            request = chosen.request();
            if (request.tests().isEmpty()) {
                List<Diagnostic> why = new ArrayList<>(chosen.warnings());
                why.add(Diagnostic.error("", "src/test/java has no test %s".formatted(test.id())));
                return new ReplayResult.Ungradable(why, List.of());
            }
        }
        return answer(trace, way.run(request, trace.run().replay().orElseThrow()));
    }

    private static ReplayResult answer(TraceFile trace, ExaminationResult examined) {
        return switch (examined) {
            case ExaminationResult.Trouble trouble -> new ReplayResult.Trouble(trouble.message());
            case ExaminationResult.Outcomes outcomes -> {
                Outcome outcome = outcomes.outcomes().getFirst();
                if (outcome.rule().equals(ReplayOrder.TEST_CHANGED)) {
                    yield new ReplayResult.TestChanged();
                }
                String course = outcome.trace().flatMap(FailedRun::replay).map(FailedRun.Replay::course).orElse("");
                yield new ReplayResult.Answer(
                        ReplayAnswer.of(
                                trace.run().replay().orElseThrow(),
                                trace.run().verdict().rule(),
                                outcome.rule(),
                                outcome.message(),
                                course),
                        outcome.trace(),
                        outcome.observations().output());
            }
        };
    }
}
