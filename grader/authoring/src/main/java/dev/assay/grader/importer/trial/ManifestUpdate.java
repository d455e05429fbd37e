package dev.assay.grader.importer.trial;

import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.importer.assemble.TestList;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.solution.SolutionExaminer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Brings the lab.json of a JUnit lab up to date after its tests were edited in the pack. */
public final class ManifestUpdate {
    private ManifestUpdate() {}

    /**
     * Lists new tests with budgets from the reference solution, and removes tests that no longer exist. The file stays
     * as it is if neither the tests nor the students' classes have changed.
     *
     * @return the file, if it has changed
     * @throws InvalidLab if the lab is left without tests or points, or the reference solution fails a new test
     */
    public static Optional<Path> write(
            Installation installation,
            Lab lab,
            Compiler compiler,
            Function<ExaminationRequest, ExaminationResult> examine)
            throws IOException {
        LabManifest old = lab.manifest();
        Path pack = installation.checkout(old.id());
        JUnitSources sources = JUnitSources.read(pack, old.id());
        TestList tests = TestList.of(lab);
        if (tests.isListedIn(old)
                && sources.testedClasses().equals(old.junit().orElseThrow().classes())) {
            return Optional.empty();
        }
        LabManifest updated = tests.updated(old, sources.testedClasses());
        TestList.requireClosedTestsKept(old, updated);
        List<String> problems = updated.problems("labs/%s/lab.json".formatted(old.id()));
        if (!problems.isEmpty()) {
            throw new InvalidLab(problems);
        }
        List<LabManifest.Test> added = updated.tests().stream()
                .filter(test -> old.test(test.id()).isEmpty())
                .toList();
        SortedMap<String, byte[]> reference = new SolutionExaminer(
                        installation, new Lab(updated, lab.folder()), compiler, examine)
                .classes(SubmittedSources.of(
                        sources.reference().stream()
                                .map(JUnitSources.Source::file)
                                .toList(),
                        List.of()));
        // What is wrong with the reference solution is reported by the verification that follows.
        if (!reference.isEmpty()) {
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
        Path file = pack.resolve("labs").resolve(old.id()).resolve(Lab.MANIFEST);
        Files.writeString(file, updated.json());
        return Optional.of(file);
    }
}
