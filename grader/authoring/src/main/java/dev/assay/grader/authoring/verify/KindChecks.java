package dev.assay.grader.authoring.verify;

import dev.assay.exam.protocol.Discovered;
import dev.assay.grader.authoring.importer.assemble.AssertingClasses;
import dev.assay.grader.authoring.importer.assemble.PointEdits;
import dev.assay.grader.authoring.importer.assemble.PointUpdate;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.trial.JdkAccess;
import dev.assay.grader.authoring.importer.trial.ManifestUpdate;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.verify.SolutionReader.Solutions;
import dev.assay.grader.authoring.verify.VerifyReport.Role;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.rules.design.Review.Style;
import dev.assay.grader.sandbox.examine.DiscoveredTests;
import dev.assay.grader.sandbox.examine.DiscoveryFailed;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The steps of a verification that differ between labs with a contract and JUnit labs. */
sealed interface KindChecks {
    static KindChecks of(Lab lab, Installation installation, Compiler compiler, Verifier.Exam exam, Style style) {
        return lab.manifest().isJUnit()
                ? new OfJUnitLab(lab, installation, compiler, exam, style)
                : new OfContractLab(lab, installation, compiler, exam);
    }

    /** Writes the lab's tests into its manifest, and returns the file if it has changed. Changed points are reported. */
    Optional<Path> writeManifest(Consumer<String> report) throws DiscoveryFailed, IOException;

    /** Compares the manifest with the tests. Returns why the solutions cannot be examined; empty if they can. */
    List<String> checkManifest(VerifyFindings findings);

    /** The dangerous situations that {@link #checkManifest} has found. */
    default List<Discovered.Situation> situations() {
        return List.of();
    }

    SolutionExaminer examiner(VerifyOptions options);

    /**
     * Judges the tests after the solutions have been examined.
     *
     * @param idleTests finds the tests that catch nothing, given the reasons for keeping tests by their ids
     */
    void reviewTests(Review review, Function<Map<String, String>, List<String>> idleTests);

    /** What the tests are judged by. */
    record Review(
            Solutions solutions,
            SolutionExaminer examiner,
            boolean referencePasses,
            VerifyOptions options,
            VerifyFindings findings) {}

    record OfJUnitLab(Lab lab, Installation installation, Compiler compiler, Verifier.Exam exam, Style style)
            implements KindChecks {
        @Override
        public Optional<Path> writeManifest(Consumer<String> report) throws IOException {
            return ManifestUpdate.write(installation, lab, compiler, exam::examine, report);
        }

        @Override
        public List<String> checkManifest(VerifyFindings findings) {
            JdkAccess.warning(lab.manifest().setup()).ifPresent(findings.warnings::add);
            String id = lab.manifest().id();
            TestList tests = TestList.of(lab);
            boolean isListed = tests.isListedIn(lab.stated());
            if (isListed && !followsSources(tests)) {
                findings.problems.add(
                        "labs/%s/lab.json has outdated points or titles; run `assay verify %1$s` without --check"
                                .formatted(id));
            }
            if (isListed && ManifestUpdate.hasOutdatedAnswers(lab)) {
                findings.problems.add(
                        "labs/%s/lab.json has outdated trustedMethods; run `assay verify %1$s` without --check"
                                .formatted(id));
            }
            return isListed
                    ? List.of()
                    : List.of(
                            "labs/%s/lab.json does not list the tests that the lab has; run `assay verify %s` without --check"
                                    .formatted(id, id));
        }

        private boolean followsSources(TestList tests) {
            LabManifest stated = lab.stated();
            Path pack = installation.checkout(stated.id());
            try {
                ImportRecord record = ImportRecord.in(pack, stated.id());
                return record.tests().isEmpty()
                        || PointUpdate.of(PointEdits.in(pack, stated, record), stated, tests, Map.of())
                                .changes()
                                .isEmpty();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** An imported solution may have forbidden calls that no test reaches, such as in its main method. */
        @Override
        public SolutionExaminer examiner(VerifyOptions options) {
            return new SolutionExaminer(installation, lab, compiler, exam::examine, style);
        }

        @Override
        public void reviewTests(Review review, Function<Map<String, String>, List<String>> idleTests) {
            if (review.options().only().isEmpty() && review.referencePasses()) {
                review.solutions()
                        .reference()
                        .flatMap(sources -> EqualsCheck.advice(lab, sources, review.examiner()))
                        .ifPresent(review.findings().advice::add);
                review.solutions().reference().ifPresent(sources -> warnOfAssertingClasses(sources, review));
            }
        }

        private void warnOfAssertingClasses(SubmittedSources reference, Review review) {
            if (review.examiner().compile(reference) instanceof Compiled.Classes classes) {
                TestJar tests = TestJar.read(lab.publicJar()).with(TestJar.read(lab.hiddenJar()));
                AssertingClasses.in(classes.bytes(), tests).stream()
                        .map(classes.sources()::get)
                        .filter(path -> !lab.manifest().setup().supplied().contains(path))
                        .forEach(path -> review.findings()
                                .warnings
                                .add(
                                        ("the tests make their assertions through %s, so a student who empties its methods passes"
                                                        + " them; move it to the tests, or import again with --update --supplied %1$s")
                                                .formatted(path)));
            }
        }
    }

    final class OfContractLab implements KindChecks {
        private final Lab lab;
        private final Installation installation;
        private final Compiler compiler;
        private final Verifier.Exam exam;
        private Map<String, String> reasonsToKeep = Map.of();
        private List<Discovered.Situation> situations = List.of();

        private OfContractLab(Lab lab, Installation installation, Compiler compiler, Verifier.Exam exam) {
            this.lab = lab;
            this.installation = installation;
            this.compiler = compiler;
            this.exam = exam;
        }

        @Override
        public Optional<Path> writeManifest(Consumer<String> report) throws DiscoveryFailed, IOException {
            return ManifestCheck.write(installation, exam, lab.manifest().id());
        }

        @Override
        public List<String> checkManifest(VerifyFindings findings) {
            try {
                DiscoveredTests discovery = exam.discover(lab);
                reasonsToKeep = discovery.keeps();
                situations = discovery.situations();
                findings.problems.addAll(ManifestCheck.differences(lab.stated(), discovery));
                if (ManifestCheck.listsMissingTest(lab.manifest(), discovery)) {
                    return findings.problems;
                }
            } catch (DiscoveryFailed e) {
                findings.troubles.add("the tests of the lab cannot be listed: " + e.getMessage());
            }
            return ManifestCheck.missingInterface(lab).stream().toList();
        }

        @Override
        public SolutionExaminer examiner(VerifyOptions options) {
            return new SolutionExaminer(
                            installation,
                            lab,
                            compiler,
                            request -> exam.examine(options.hasOpenTests() ? opened(request) : request))
                    .refusingTraps();
        }

        @Override
        public List<Discovered.Situation> situations() {
            return situations;
        }

        /** The request as {@code check} makes it in a project with open tests, which has no reference solution. */
        private static ExaminationRequest opened(ExaminationRequest request) {
            LabManifest opened =
                    request.lab().manifest().withTests(request.tests()).opening(request.tests());
            return request.withReference(new TreeMap<>()).withTests(opened.tests());
        }

        @Override
        public void reviewTests(Review review, Function<Map<String, String>, List<String>> idleTests) {
            VerifyOptions options = review.options();
            VerifyFindings findings = review.findings();
            if (options.seedFactor() != 1) {
                return;
            }
            // A test's use shows only against all buggy solutions, and with the tests that the lab's author chose.
            if (options.only().isEmpty() && lab.overrides().isEmpty()) {
                // Assay's own labs must justify every test. The author of a pack chooses that standard with --strict.
                boolean isOfPack = installation.packOf(lab.manifest().id()).isPresent();
                (isOfPack ? findings.advice : findings.problems).addAll(idleTests.apply(reasonsToKeep));
            }
            if (options.only().isEmpty() || options.only().contains(Role.SKELETON.word())) {
                findings.advice.addAll(
                        UntestedClasses.find(lab, review.solutions(), review.examiner(), options.atOnce()));
            }
        }
    }
}
