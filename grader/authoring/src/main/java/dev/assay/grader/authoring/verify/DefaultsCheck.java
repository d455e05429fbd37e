package dev.assay.grader.authoring.verify;

import dev.assay.grader.authoring.solution.EmptiedHelpers;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.solution.SolutionResult;
import dev.assay.grader.authoring.verify.DefaultsSolution.Defaults;
import dev.assay.grader.authoring.verify.SolutionReader.Solutions;
import dev.assay.grader.authoring.verify.VerifyReport.Role;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Grades each {@link DefaultsSolution} of a lab, to find the tests that give points for doing nothing. */
final class DefaultsCheck {
    private static final String DOES_NOTHING = "a solution whose unwritten methods do nothing and return 0, false or ";

    private DefaultsCheck() {}

    /**
     * Grades them.
     *
     * @param skeletonScore in hundredths; a JUnit lab has no floor, so its starter code is checked here if it earns any
     * @param request adds the reference solution and the seed to a request
     * @param findings gets a message for each solution that earns more than the lab allows, or that cannot be graded
     * @return the highest score; empty if the skeleton or the reference does not compile, which other checks report
     */
    static Optional<VerifyReport.Result> run(
            Lab built,
            Solutions solutions,
            SolutionExaminer examiner,
            int skeletonScore,
            UnaryOperator<ExaminationRequest> request,
            List<String> findings) {
        LabManifest lab = built.manifest();
        Optional<Compiled> skeleton = solutions.all().stream()
                .filter(one -> one.role() == Role.SKELETON)
                .findFirst()
                .map(one -> examiner.compile(one.submission()));
        if (!(skeleton.orElse(null) instanceof Compiled.Classes stubs)
                || !(solutions.reference().map(examiner::compile).orElse(null) instanceof Compiled.Classes reference)) {
            return Optional.empty();
        }
        List<Compiled.Classes> programs;
        try {
            programs = new ArrayList<>(programs(
                    stubs,
                    reference,
                    examiner.classPath(),
                    lab.has(Capability.IMPORTED_MATERIALS) && skeletonScore < LabManifest.MAX_POINTS));
        } catch (IllegalArgumentException e) {
            // The class file API throws this if it cannot find a class that the skeleton uses.
            findings.add("a solution that does nothing could not be derived from the skeleton: " + e.getMessage());
            return Optional.empty();
        }
        List<String> subjects = new ArrayList<>(
                List.of(DOES_NOTHING + "null", DOES_NOTHING + "an empty value").subList(0, programs.size()));
        int defaultsCount = programs.size();
        if (lab.has(Capability.IMPORTED_MATERIALS) && skeletonScore > 0 && !isSame(programs.getFirst(), stubs)) {
            programs.add(stubs);
            subjects.add("the unchanged starter code");
        }
        List<String> messages = new ArrayList<>();
        Set<List<LabManifest.Test>> reported = new HashSet<>();
        List<Integer> scores = new ArrayList<>();
        for (int i = 0; i < programs.size(); i++) {
            String subject = subjects.get(i);
            boolean isEmpty = !isSame(programs.get(i), stubs);
            switch (examiner.examine(
                    examiner.prepare(programs.get(i)), all -> request.apply(isEmpty ? all.forEmptyProgram() : all))) {
                case SolutionResult.Unfit unfit -> messages.add(subject + " was not graded: it " + unfit.why());
                case SolutionResult.Unknown unknown -> messages.add(subject + " was not graded: " + unknown.why());
                case SolutionResult.Examined examined -> {
                    List<LabManifest.Test> passed = examined.outcomes().stream()
                            .filter(Outcome::hasPassed)
                            .map(outcome -> lab.test(outcome.testId()).orElseThrow())
                            .filter(test -> test.points() > 0)
                            .toList();
                    int score =
                            passed.stream().mapToInt(LabManifest.Test::points).sum();
                    // An unchanged skeleton is compared with its floor elsewhere. JUnit labs have no floor, and in an
                    // exercise on refactoring their starter code passes every test.
                    boolean isExempt = !isEmpty
                            && (!lab.has(Capability.IMPORTED_MATERIALS)
                                    || KnownSolution.notPassed(examined.outcomes())
                                            .isEmpty());
                    if (score > lab.skeletonFloor() && !isExempt && reported.add(passed)) {
                        boolean earnsMost = 2 * score
                                > lab.tests().stream()
                                        .mapToInt(LabManifest.Test::points)
                                        .sum();
                        List<String> helpers = earnsMost && lab.has(Capability.IMPORTED_MATERIALS)
                                ? new EmptiedHelpers(stubs, programs.get(i), reference)
                                        .find(
                                                TestJar.read(built.publicJar()).with(TestJar.read(built.hiddenJar())),
                                                program -> failsAssertion(
                                                        examiner.examine(examiner.prepare(program), request), passed))
                                : List.of();
                        messages.add(earned(subject, score, passed, helpers));
                    }
                    if (i < defaultsCount) {
                        scores.add(score);
                    }
                }
            }
        }
        findings.addAll(messages);
        return Optional.of(new VerifyReport.Result(
                Role.DEFAULTS, Role.DEFAULTS.word(), scores.stream().max(Integer::compare), messages.isEmpty()));
    }

    private static boolean failsAssertion(SolutionResult result, List<LabManifest.Test> tests) {
        return result instanceof SolutionResult.Examined examined
                && examined.outcomes().stream()
                        .filter(outcome -> outcome.rule().equals("assertion"))
                        .anyMatch(outcome ->
                                tests.stream().anyMatch(test -> test.id().equals(outcome.testId())));
    }

    private static String earned(String subject, int score, List<LabManifest.Test> passed, List<String> helpers) {
        if (!helpers.isEmpty()) {
            return ("%s earns %s points, because tests rely on code that the skeleton leaves empty: %s. If students"
                            + " must write that code, put the expected values into the tests. If the course provides it,"
                            + " import again with --update --supplied %s")
                    .formatted(
                            subject,
                            VerifyReport.points(score),
                            String.join(", ", helpers),
                            String.join(" --supplied ", helpers));
        }
        return ("%s earns %s points in %s. Make each of these tests also require a result that takes work, or list"
                        + " such an earlier test in its `needs`")
                .formatted(
                        subject,
                        VerifyReport.points(score),
                        passed.stream().map(LabManifest.Test::id).collect(Collectors.joining(", ")));
    }

    /** One program for each kind of defaults, in their order; only the first if no stub returns an object. */
    private static List<Compiled.Classes> programs(
            Compiled.Classes stubs, Compiled.Classes reference, List<Path> jars, boolean addsMissing) {
        try {
            List<URL> urls = new ArrayList<>();
            for (Path jar : jars) {
                urls.add(jar.toUri().toURL());
            }
            try (URLClassLoader classPath =
                    new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
                Compiled.Classes nulls =
                        new DefaultsSolution(stubs, reference, classPath, Defaults.NULL).classes(addsMissing);
                Compiled.Classes empty =
                        new DefaultsSolution(stubs, reference, classPath, Defaults.EMPTY).classes(addsMissing);
                return isSame(nulls, empty) ? List.of(nulls) : List.of(nulls, empty);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the lab's contract", e);
        }
    }

    private static boolean isSame(Compiled.Classes one, Compiled.Classes other) {
        return Arrays.deepEquals(
                one.bytes().values().toArray(), other.bytes().values().toArray());
    }
}
