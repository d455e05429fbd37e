package dev.assay.grader.core.update;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The project of a repair exam has no code of its own. The student's code is in the folder {@code tasks} beside it. */
public final class ExamTasks {
    /** The file that marks the project of an exam, from the project's folder. */
    public static final String MARK = Edition.HOME + "/exam";

    /** The student's folder, from the project's. */
    public static final String FOLDER = "../tasks";

    private ExamTasks() {}

    /**
     * The student's folder for a project, which need not exist. Empty for anything but an exam's project, and for one
     * into which the student has copied their code.
     *
     * @param project a folder, an archive, or {@code git:DIR@REF}
     */
    public static Optional<Path> of(String project) {
        if (project.startsWith("git:")) {
            return Optional.empty();
        }
        Path folder = Path.of(project);
        return Files.exists(folder.resolve(MARK)) && !Files.exists(folder.resolve("src/main/java"))
                ? Optional.of(folder.resolve(FOLDER).normalize())
                : Optional.empty();
    }
}
