package dev.assay.grader.authoring.importer.assemble;

import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.PackEdits;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.scaffold.NewPack;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.core.pack.LabReplacement;
import dev.assay.grader.input.intake.ResourceVersions;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Writes an imported lab into its pack, and adds to the notes what the instructor should know. */
public record LabWriter(Path pack, Notes notes) {
    private static final String PDF = "(?i).*\\.pdf";
    private static final String PDF_COPY = "figures/%s/handout.pdf";

    /** Returns a line for each place in the pack that says what is in it. */
    public List<String> write(
            LabManifest manifest, JUnitSources sources, TestList tests, ProjectFiles project, ImportRecord record)
            throws IOException {
        String id = manifest.id();
        List<String> written = new ArrayList<>();
        NewPack.create(pack);
        SortedMap<Path, byte[]> files = sources.files(id);
        PackEdits edits = new PackEdits(pack, id, notes);
        edits.save(LabReplacement.edits(pack, id, files));
        Optional<String> earlierHandout = ImportRecord.in(pack, id).handout();
        ResourceVersions.recordReplaced(
                JUnitSources.labFolder(pack, id),
                JUnitSources.publicResources(pack, id),
                sources.publicTests().resources());
        LabReplacement.write(pack, manifest, record.json(), files);
        long hidden =
                manifest.tests().stream().filter(LabManifest.Test::isHidden).count();
        written.add("labs/%s: %s and %s in %s; edit their points in lab.json"
                .formatted(
                        id,
                        Wording.count(manifest.tests().size() - hidden, "public test"),
                        Wording.count(hidden, "hidden test"),
                        Wording.count(manifest.parts().size(), "part")));
        written.add("solutions/%s: the reference solution, from %s"
                .formatted(
                        id,
                        Notes.list(
                                sources.reference().stream().map(Source::place).toList())));
        written.add("skeletons/%s: the starter project for students, generated from %s"
                .formatted(
                        id,
                        sources.starter().isEmpty()
                                ? "the marks in the solution"
                                : "labs/%s/src/starter".formatted(id)));
        var instructions = record.handout().isPresent()
                ? Optional.of(chosen(record.handout().get(), project, id, edits))
                : project.instructions();
        if (instructions.isEmpty() && Files.notExists(pack.resolve("handouts/%s.md".formatted(id)))) {
            project.readmeAbove()
                    .ifPresent(file -> notes.add(
                            "../%s is outside the project, so it is not the handout. If it is meant for students, copy it to handouts/%s.md."
                                    .formatted(file.getFileName(), id)));
        }
        new ImportedHandout(pack, id, manifest.title(), sources.hiddenTests().resources(), edits, notes)
                .write(
                        instructions,
                        (sources.isAllSupplied() ? "Write tests for %s." : "Implement %s so that the tests pass.")
                                .formatted(Notes.list(sources.testedClasses())))
                .ifPresent(written::add);
        // Students get every figure, but an edited handout may still link to the PDF.
        String handout = "handouts/%s.md".formatted(id);
        boolean hasDroppedPdf = earlierHandout
                .filter(path ->
                        path.matches(PDF) && !record.handout().orElse("").matches(PDF))
                .isPresent();
        if (hasDroppedPdf && !JUnitSources.text(pack.resolve(handout), handout).contains(PDF_COPY.formatted(id))) {
            edits.deleteFigure(PDF_COPY.formatted(id));
        }
        List<String> pointless = manifest.tests().stream()
                .filter(test -> test.points() == 0)
                .map(LabManifest.Test::id)
                .toList();
        if (tests.hasGradedTests() && !sources.isAllSupplied() && !pointless.isEmpty()) {
            notes.add("Points follow @GradedTest, so these tests have none: " + Notes.list(pointless));
        }
        if (tests.methods().stream().anyMatch(TestMethod::statesVisibility)) {
            notes.add(
                    "The import ignores the visibility of @GradedTest. Use --public and --hidden to choose the tests that"
                            + " students get, and each test's \"feedback\" in lab.json for what they learn of a hidden one (docs/reference/formats.md).");
        }
        if (sources.libraries().size() > sources.tools().size()) {
            notes.add(
                    "The lab stores these libraries. Students get all but the course jars that only hidden tests use: "
                            + Notes.list(sources.libraries().stream()
                                    .filter(jar -> !LabTools.isTool(jar))
                                    .map(jar -> jar.getFileName().toString())
                                    .toList()));
        }
        return written;
    }

    /** A PDF is copied into the pack, and the handout links to it. */
    private ProjectFiles.Instructions chosen(String path, ProjectFiles project, String id, PackEdits edits)
            throws IOException {
        Path file = project.root().resolve(path).normalize();
        if (!path.matches(PDF)) {
            return new ProjectFiles.Instructions(
                    path, JUnitSources.text(file, path).strip(), file.getParent());
        }
        String link = PDF_COPY.formatted(id);
        edits.writeFigure(link, Files.readAllBytes(file));
        return new ProjectFiles.Instructions(
                path, "The assignment is in [this PDF](%s).".formatted(link), file.getParent());
    }
}
