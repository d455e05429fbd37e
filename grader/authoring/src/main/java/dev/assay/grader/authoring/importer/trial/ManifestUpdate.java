package dev.assay.grader.authoring.importer.trial;

import dev.assay.grader.authoring.importer.assemble.PointEdits;
import dev.assay.grader.authoring.importer.assemble.PointUpdate;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.cheats.FooledTests;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.LabReplacement;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Brings the lab.json of a JUnit lab up to date after its tests were edited in the pack. */
public final class ManifestUpdate {
    private ManifestUpdate() {}

    /**
     * Lists new tests with budgets from the reference solution, and removes tests that no longer exist. Points and titles
     * follow the sources unless they were edited, and trusted methods follow the tests. The file stays as it is if nothing has changed.
     *
     * @param report gets a message about the tests that have changed, or differ from their annotations
     * @return the file, if it has changed
     * @throws InvalidLab if the lab is left without tests or points, or the reference solution fails a new test
     */
    public static Optional<Path> write(
            Installation installation,
            Lab lab,
            Compiler compiler,
            Function<ExaminationRequest, ExaminationResult> examine,
            Consumer<String> report)
            throws IOException {
        LabManifest old = lab.manifest();
        Path pack = installation.checkout(old.id());
        JUnitSources sources = JUnitSources.read(pack, old.id());
        TestList tests = TestList.of(lab);
        ImportRecord record = ImportRecord.in(pack, old.id());
        boolean isListed = tests.isListedIn(old)
                && sources.testedClasses().equals(old.junit().orElseThrow().classes());
        LabManifest updated = isListed ? old : tests.updated(old, sources.testedClasses());
        TestList.requireClosedTestsKept(old, updated);
        if (!isListed) {
            requireValid(updated);
        }
        List<LabManifest.Test> added = updated.tests().stream()
                .filter(test -> old.test(test.id()).isEmpty())
                .toList();
        SortedMap<String, byte[]> reference = isListed && !tests.hasGradedTests()
                ? new TreeMap<>()
                : new SolutionExaminer(installation, new Lab(updated, lab.folder()), compiler, examine)
                        .classes(SubmittedSources.of(
                                sources.reference().stream()
                                        .map(JUnitSources.Source::file)
                                        .toList(),
                                List.of()));
        // What is wrong with the reference solution is reported by the verification that follows.
        if (!reference.isEmpty() && !isListed) {
            ReferenceRun run = ReferenceRun.of(new Lab(updated, lab.folder()), added, _ -> false, reference, examine);
            // A test is measured only when it is added, so it is not added before it passes.
            if (!run.failures().isEmpty()) {
                throw new InvalidLab(run.failures().entrySet().stream()
                        .map(failure -> "the reference solution fails the new test %s: %s"
                                .formatted(
                                        failure.getKey().method(),
                                        failure.getValue().message()))
                        .toList());
            }
            updated = run.manifest();
        }
        // A max_score counts once for each case, and only a run shows how many there are.
        Map<String, Integer> cases = reference.isEmpty() || !tests.hasGradedTests()
                ? Map.of()
                : ReferenceRun.of(new Lab(updated, lab.folder()), updated.tests(), _ -> false, reference, examine)
                        .cases();
        ImportRecord earlier = record.tests().isEmpty() ? record.with(0, tests.declared(old, cases)) : record;
        PointUpdate points = PointUpdate.of(PointEdits.in(pack, old, earlier), updated, tests, cases);
        points.report().ifPresent(report);
        boolean isOutdated = !old.trustedMethods().isEmpty() && (!isListed || hasOutdatedAnswers(lab));
        if (isListed && points.changes().isEmpty() && !isOutdated) {
            return Optional.empty();
        }
        requireValid(points.manifest());
        LabManifest manifest = points.manifest();
        if (isOutdated) {
            Lab current = new Lab(manifest, lab.folder());
            manifest =
                    secured(current, sources, new SolutionExaminer(installation, current, compiler, examine), report);
        }
        Path file = JUnitSources.labFolder(pack, old.id()).resolve(Lab.MANIFEST);
        if (tests.hasGradedTests() || !record.tests().isEmpty()) {
            Files.writeString(
                    file.resolveSibling(LabReplacement.IMPORTED),
                    record.with(points.unit(), points.declared()).json());
        }
        Files.writeString(file, manifest.json());
        return Optional.of(file);
    }

    /** Whether a test has been edited since the answers of a trusted method were recorded in it. */
    public static boolean hasOutdatedAnswers(Lab lab) {
        return lab.stated().trustedMethods().stream()
                .anyMatch(method -> !tests(lab)
                        .sourceDigest(lab.stated().test(method.rejectingTest()).orElseThrow())
                        .equals(method.sourceDigest()));
    }

    private static LabManifest secured(
            Lab lab, JUnitSources sources, SolutionExaminer examiner, Consumer<String> report) {
        SubmittedSources solution = SubmittedSources.of(
                sources.reference().stream().map(JUnitSources.Source::file).toList(), List.of());
        if (!(examiner.compile(solution) instanceof Compiled.Classes reference)) {
            // The verification that follows reports the errors.
            return lab.manifest();
        }
        Notes notes = new Notes();
        FooledTests.Result result =
                new FooledTests(lab.manifest(), sources, tests(lab), reference, examiner, notes).secure();
        notes.ofSuccess().forEach(report);
        result.weakness().ifPresent(weakness -> report.accept("Warning: " + weakness.message()));
        return result.lab();
    }

    private static TestJar tests(Lab lab) {
        return TestJar.read(lab.publicJar()).with(TestJar.read(lab.hiddenJar()));
    }

    private static void requireValid(LabManifest lab) {
        List<String> problems = lab.problems("labs/%s/lab.json".formatted(lab.id()));
        if (!problems.isEmpty()) {
            throw new InvalidLab(problems);
        }
    }
}
