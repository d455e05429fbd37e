package dev.assay.grader.cli.student;

import dev.assay.grader.core.OwnTests;
import dev.assay.grader.core.update.Edition;
import dev.assay.grader.core.update.ExamTasks;
import dev.assay.grader.core.update.StudentProject;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.input.lab.Overrides;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * Lets an installed Assay use the lab that was published with a student's project, as the project's launcher does.
 * Students can change that copy, so no command that grades may use this class.
 */
final class ProjectLab {
    private static final String GIT = "git:";

    @Option(
            names = "--no-own-tests",
            description = "Run no test code from the project: skip its own tests, and use the installed lab instead of"
                    + " the project's copy. Use this for a project that you do not trust, because the restrictions on"
                    + " submissions do not apply to tests.")
    private boolean noOwnTests;

    /** The tests that the student has added, unless they are to be skipped. */
    OwnTests ownTests(String path, Installation program, Lab lab) throws IOException {
        return noOwnTests ? OwnTests.NONE : OwnTests.in(path, program, lab);
    }

    /** Puts the labs of the project that {@code [LAB] [PATH]} means first, if they are complete and may run. */
    Installation addTo(Installation installed, String first, String second) throws IOException {
        Optional<Path> labs = labs(installed, LabAndPath.project(first, second, installed));
        if (noOwnTests || labs.isEmpty()) {
            return installed;
        }
        try (Stream<Path> walk = Files.walk(labs.get(), 2)) {
            List<Path> files = walk.toList();
            // A link could open an installed hidden.jar to the sandbox. Many repositories leave out all jars.
            if (files.stream().anyMatch(Files::isSymbolicLink)
                    || files.stream().noneMatch(file -> file.endsWith("public.jar"))) {
                return installed;
            }
        }
        LabPack copy = new LabPack(labs.get(), Optional.empty());
        return installed.with(
                Stream.concat(Stream.of(copy), installed.packs().stream()).toList());
    }

    /** An installed lab, reduced to the steps and tests that the project lists. The project's own copy is unchanged. */
    static Lab assigned(Installation program, String labId, String path) throws IOException {
        Lab lab = program.labFolders().lab(labId);
        return labs(program, path)
                .map(labs -> labs.resolve(labId).resolve(Lab.MANIFEST))
                .filter(file -> Files.isRegularFile(file) && !file.startsWith(lab.folder()))
                .flatMap(file -> Overrides.selecting(lab.manifest(), LabManifest.read(file), file.toString()))
                .map(lab::with)
                .orElse(lab);
    }

    /** A sentence that names the public tests which {@link #assigned} has left out; empty if there are none. */
    static Optional<String> omittedTests(Installation program, Lab assigned) throws IOException {
        if (program.root().isEmpty()) {
            return Optional.empty();
        }
        LabManifest whole = program.labFolders().lab(assigned.manifest().id()).manifest();
        List<String> omitted = whole.withPublicTests().tests().stream()
                .map(LabManifest.Test::id)
                .filter(id -> assigned.manifest().test(id).isEmpty())
                .toList();
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("The installed lab has public tests that this project does not list, so they did not run: %s."
                                        + " If they are assigned, update the project.")
                                .formatted(String.join(", ", omitted)));
    }

    /** The labs of the project that contains the path. A project's launcher keeps to its own. */
    private static Optional<Path> labs(Installation program, String path) throws IOException {
        Optional<Path> project = StudentProject.around(path);
        Optional<Path> current = StudentProject.around(".");
        if (project.isEmpty() && current.isPresent() && isSame(path, current.get())) {
            project = current;
        }
        return project.map(folder -> folder.resolve(Edition.HOME).resolve("labs"))
                .filter(labs -> program.root().isPresent() && !labs.equals(program.labs()));
    }

    /**
     * Whether the path is the project, a revision of it, or its exam's tasks. Any other folder or archive in it may be
     * another student's.
     */
    private static boolean isSame(String path, Path project) throws IOException {
        File place = new File(path);
        if (path.startsWith(GIT)) {
            // Both DIR and REF may contain an @.
            for (int at = path.lastIndexOf('@'); at > 0; at = path.lastIndexOf('@', at - 1)) {
                place = new File(path.substring(GIT.length(), at));
                if (place.isDirectory()) {
                    break;
                }
            }
        }
        Path code = ExamTasks.of(project.toString()).filter(Files::exists).orElse(project);
        return place.exists() && place.toPath().toRealPath().equals(code.toRealPath());
    }
}
