package dev.assay.grader.cli.submit;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is sent of a project: the sources that {@link Intake} selects, the tests and the design answer.
 *
 * @param sources the graded files, from which the result quotes lines
 * @param warnings about files that stay behind, which the server therefore cannot report
 */
record Work(Bundle files, List<SourceFile> sources, List<String> warnings) {
    private static final String SOURCE_ROOT = "src/main/java/";

    /** @throws SubmitFailure if the project has neither readable sources nor only a design answer */
    static Work in(Path project, Intake intake) throws IOException, SubmitFailure {
        try {
            Intake.Received received = intake.receive(project.toString());
            List<String> warnings = new ArrayList<>(received.report().doubts());
            if (received.sources().isEmpty() && !warnings.isEmpty()) {
                throw SubmitFailure.nothingSubmitted(ExitCode.UNGRADABLE, String.join("\n", warnings));
            }
            List<SourceFile> sources =
                    received.sources().map(SubmittedSources::files).orElse(List.of());
            received.sources().stream()
                    .flatMap(all -> all.notes().stream())
                    .forEach(note -> warnings.add((note.file() + " " + note.message()).strip()));
            Bundle files = new Bundle();
            for (SourceFile file : sources) {
                boolean isTest = file.path().startsWith(SubmittedSources.TEST_ROOT);
                files.add(isTest ? file.path() : SOURCE_ROOT + file.path(), file.text());
            }
            if (received.sources().filter(all -> all.tests().isEmpty()).isPresent()) {
                addTests(files, project);
            }
            Documents design = intake.design(project.toString());
            design.files().forEach((place, bytes) -> files.add(place.replace('\\', '_'), bytes));
            design.omitted().forEach((place, why) -> warnings.add("%s is not sent: %s".formatted(place, why)));
            return new Work(files, sources, warnings);
        } catch (Rejected rejected) {
            int exitCode = rejected.kind() == Rejected.Kind.USAGE ? ExitCode.USAGE : ExitCode.UNGRADABLE;
            throw SubmitFailure.nothingSubmitted(exitCode, rejected.getMessage());
        }
    }

    /** The project's copy of the lab may be missing or outdated, so the server decides whether tests earn points. */
    private static void addTests(Bundle files, Path project) throws IOException {
        Path root = project.resolve(SubmittedSources.TEST_ROOT);
        if (!Files.isDirectory(root)) {
            return;
        }
        try (Stream<Path> walk = Files.walk(root)) {
            for (Path file : walk.toList()) {
                String path = root.relativize(file).toString().replace('\\', '/');
                if (path.endsWith(".java") && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(SubmittedSources.TEST_ROOT + path, Files.readAllBytes(file));
                }
            }
        }
    }
}
