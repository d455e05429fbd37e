package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The course file in the current folder of a publish command that has no {@code --course}. If the option was only
 * forgotten, students would get steps and handouts that the course withholds, or be graded by other weights.
 */
final class NearbyCourse {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--ignore-course",
            description = "Without --course: publish although the course.json in the current folder changes or"
                    + " withholds the lab.")
    private boolean isIgnored;

    /** Empty if there is none, it is to be ignored, or it is no usable course file. */
    Optional<CourseFile> read(Terminal terminal) {
        Path file = Path.of(CourseFile.NAME);
        if (isIgnored || !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CourseJson.read(file));
        } catch (UnusableDataException unusable) {
            terminal.say("course.json was not checked for overrides and dates: " + unusable.getMessage());
            return Optional.empty();
        }
    }

    /** Stops if the course changes the steps, points or handout of one of these labs. */
    void refuseChanged(CourseFile course, List<String> labIds) {
        course.labs().forEach((name, entry) -> {
            if (labIds.contains(course.labOf(name)) && entry.changesLab()) {
                throw refusal("has steps, notes or overrides for " + name);
            }
        });
    }

    /** Stops if the course releases one of these labs later. */
    void refuseUnreleased(CourseFile course, List<String> labIds, Instant now) {
        course.publications().forEach((name, publication) -> {
            boolean isLater = publication
                    .release()
                    .filter(time -> time.toInstant().isAfter(now))
                    .isPresent();
            if (labIds.contains(course.labOf(name)) && isLater) {
                throw refusal("has not released %s yet".formatted(name));
            }
        });
    }

    private ParameterException refusal(String reason) {
        return new ParameterException(
                spec.commandLine(),
                "nothing was written: course.json %s; add --course course.json, or --ignore-course".formatted(reason));
    }
}
