package dev.assay.grader.cli.student;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.update.StudentProject;
import dev.assay.grader.reports.StepText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Points a learner to the project's spoiler page, once they have work of their own to compare with it. */
final class SpoilerNotice {
    private SpoilerNotice() {}

    /** Empty if the checked project has no such page, or if no design is written and no step is finished. */
    static Optional<String> of(String submission, Scorecard card) throws IOException {
        Optional<Path> project = StudentProject.around(submission);
        if (project.isEmpty()) {
            return Optional.empty();
        }
        Path page = project.get().resolve(StudentProject.spoilerPage(card.lab().id()));
        boolean hasFinishedStep = card.steps().stream().anyMatch(step -> StepText.isTicked(card, step));
        if (!Files.isRegularFile(page) || !(hasFinishedStep || hasDesign(project.get()))) {
            return Optional.empty();
        }
        Path here = Path.of("").toAbsolutePath();
        return Optional.of(
                "To compare your work (spoilers): " + (page.startsWith(here) ? here.relativize(page) : page));
    }

    private static boolean hasDesign(Path project) throws IOException {
        Path design = project.resolve("src/design");
        if (!Files.isDirectory(design)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(design)) {
            return files.filter(Files::isRegularFile)
                    .anyMatch(file -> !file.getFileName().toString().startsWith(".")
                            && file.toFile().length() > 0);
        }
    }
}
