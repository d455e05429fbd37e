package dev.assay.grader.core;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TrustedMethod;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.ExaminationResult.Outcomes;
import dev.assay.grader.sandbox.examine.Outcome;
import java.lang.classfile.ClassFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Finds out whether a submission's {@linkplain TrustedMethod trusted methods} accept what the solution's reject. A failure
 * of the rejecting test does not show that, because the test may also check {@code hashCode} or null. So that test runs
 * once more, under an {@link AnswerProbe}.
 *
 * @param lab the lab with the tests that may run
 * @param isGrade whether outdated answers must stop the examination; otherwise they are ignored
 */
record TrustCheck(Lab lab, boolean isGrade, Function<ExaminationRequest, ExaminationResult> examine) {
    /** The methods that have accepted something wrong, among those that a passed test trusts. */
    List<TrustedMethod> refuted(Compiled.Classes program, SortedMap<String, byte[]> admitted, Outcomes outcomes)
            throws Stages.NoVerdict {
        List<TrustedMethod> refuted = new ArrayList<>();
        for (TrustedMethod method : lab.manifest().trustedMethods()) {
            Optional<LabManifest.Test> rejecting = lab.manifest().test(method.rejectingTest());
            boolean isAtStake = method.tests().stream().anyMatch(id -> hasPassed(id, outcomes));
            if (rejecting.isPresent()
                    && isAtStake
                    && (!hasPassed(method.rejectingTest(), outcomes) || overloadsEquals(program))
                    && isCurrent(method, rejecting.get())
                    && accepts(method, admitted)) {
                refuted.add(method);
            }
        }
        return refuted;
    }

    /** The outcomes in which no test that trusts one of these methods has passed. */
    static Outcomes applied(List<TrustedMethod> refuted, Outcomes all) {
        List<Outcome> outcomes = all.outcomes().stream()
                .map(outcome -> refuted.stream()
                        .filter(method -> outcome.hasPassed() && method.tests().contains(outcome.testId()))
                        .findFirst()
                        .map(method -> notCounted(outcome.testId(), method))
                        .orElse(outcome))
                .toList();
        return new Outcomes(outcomes, all.printed(), all.printedDroppedChars(), all.facts());
    }

    private static Outcome notCounted(String testId, TrustedMethod method) {
        String message = "It passed, but it relies on your %s, which accepts a case of %s that it must reject."
                .formatted(method.shown(), method.rejectingTest());
        return new Outcome(testId, Outcome.Status.SKIPPED, Scorecard.TRUSTED_METHOD, message, "", 0, -1, 0, 0, "");
    }

    private static boolean hasPassed(String testId, Outcomes outcomes) {
        return outcomes.of(testId).filter(Outcome::hasPassed).isPresent();
    }

    /** The rejecting test may then pass without calling the method that other tests call. */
    private static boolean overloadsEquals(Compiled.Classes program) {
        return program.bytes().values().stream()
                .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                .anyMatch(method -> method.methodName().equalsString("equals")
                        && !method.methodType().equalsString("(Ljava/lang/Object;)Z"));
    }

    private boolean isCurrent(TrustedMethod method, LabManifest.Test rejecting) throws Stages.NoVerdict {
        TestJar tests = TestJar.read(lab.publicJar()).with(TestJar.read(lab.hiddenJar()));
        boolean isCurrent = tests.sourceDigest(rejecting).equals(method.sourceDigest());
        if (!isCurrent && isGrade) {
            throw new Stages.NoVerdict(
                    "the test %s has changed since lab.json recorded the answers of %s; run `assay verify %s` to update it"
                            .formatted(
                                    rejecting.id(),
                                    method.shown(),
                                    lab.manifest().id()),
                    null,
                    Optional.empty());
        }
        return isCurrent;
    }

    private boolean accepts(TrustedMethod method, SortedMap<String, byte[]> admitted) throws Stages.NoVerdict {
        // The answers were recorded without a course key, which would change the test's random numbers.
        ExaminationRequest request = ExaminationRequest.of(new Lab(lab.manifest(), lab.folder()), admitted)
                .probing(Map.of(method.rejectingTest(), method.probe()));
        return switch (examine.apply(request)) {
            case Outcomes probed -> probed.outcomes().getFirst().rule().equals(AnswerProbe.ACCEPTED);
            case ExaminationResult.Trouble trouble ->
                throw new Stages.NoVerdict(trouble.message(), null, Optional.of(trouble));
        };
    }
}
