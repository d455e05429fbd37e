package dev.assay.grader.cli.support;

import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.Overrides;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What the instructors of a course decide about a lab: which schedules its hidden tests run, and what counts. */
public final class CourseChoices {
    /** Names the file with the course's key where no option does. */
    static final String VARIABLE = "ASSAY_COURSE_KEY";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--course-key",
            order = 80,
            paramLabel = "FILE",
            description = "File with the course key, a secret from which the schedules of hidden tests are derived. The"
                    + " file must have at least 32 bytes and be readable only by instructors. You can generate a key"
                    + " with `openssl rand -hex 32`. Changing the file changes the key. You can also give the path in"
                    + " the environment variable ASSAY_COURSE_KEY.")
    private Path courseKey;

    @Option(
            names = "--overrides",
            order = 80,
            paramLabel = "FILE",
            description = "JSON file that changes the weights of parts or turns tests off. The total is then scaled to"
                    + " 100 points. Example: { \"schema\": \"assay/overrides/v1\", \"lab\": \"chat\", \"parts\": {"
                    + " \"A\": 40 }, \"off\": [\"D2\"] }")
    private Path overrides;

    /** For a command that takes these choices only from the course file and the environment. */
    public static CourseChoices withoutOptions(CommandSpec command) {
        CourseChoices choices = new CourseChoices();
        choices.spec = command;
        return choices;
    }

    /** Whether a key is given, in either way. */
    public boolean hasKey() {
        return keyFile().isPresent();
    }

    /** Whether there are overrides, which are those of one lab. */
    public boolean hasOverrides() {
        return overrides != null;
    }

    /** The key that the option or the environment names. */
    public Optional<Path> keyFile() {
        return Optional.ofNullable(courseKey)
                .or(() -> Optional.of(System.getenv().getOrDefault(VARIABLE, ""))
                        .filter(name -> !name.isBlank())
                        .map(UserPath::of));
    }

    /**
     * The lab as this course has it.
     *
     * @throws ParameterException if one of the files cannot be used
     */
    public Lab on(Lab lab) {
        try {
            Optional<Path> key = keyFile();
            Lab keyed = key.isPresent() ? lab.with(CourseKey.read(key.get())) : lab;
            return overrides == null ? keyed : keyed.with(Overrides.read(overrides, lab.manifest()));
        } catch (CourseKey.Unfit | InvalidLab unfit) {
            throw new ParameterException(spec.commandLine(), unfit.getMessage());
        }
    }

    /**
     * The lab of an assignment, with the course file's key and overrides where no option names any.
     *
     * @param name an entry of the course file, or else a lab's id
     * @throws dev.assay.grader.course.Refusal if the course cannot assign it
     */
    public Lab assigned(LabFolders labs, String name, Optional<CourseFile> course) {
        return course.isEmpty()
                ? on(labs.lab(name))
                : Assignment.of(course.get(), name, labs, keyFile(), Optional.ofNullable(overrides)).lab();
    }
}
