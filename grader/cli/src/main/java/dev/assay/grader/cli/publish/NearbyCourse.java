package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
 * forgotten, students would get steps, handouts and solutions that the course withholds, or be graded by other weights
 * and on public schedules.
 */
final class NearbyCourse {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--ignore-course",
            description = "Without --course: publish although the course.json in the current folder changes or"
                    + " withholds the lab, or a package for grading would lack the folder's course key.")
    private boolean isIgnored;

    private boolean isRead;
    private Optional<CourseFile> course = Optional.empty();

    /**
     * Empty if there is none, it is to be ignored, or it is another program's file.
     *
     * @throws ParameterException if it is Assay's but has an error, because it may withhold anything
     */
    Optional<CourseFile> read(Terminal terminal) throws IOException {
        Path file = Path.of(CourseFile.NAME);
        if (isRead || isIgnored || !Files.isRegularFile(file)) {
            return course;
        }
        isRead = true;
        try {
            course = Optional.of(CourseJson.read(file));
        } catch (UnusableDataException unusable) {
            if (new String(TextFile.bytes(file), StandardCharsets.UTF_8).contains(CourseFile.SCHEMA)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "nothing was written: %s. Fix that, or add --ignore-course".formatted(unusable.getMessage()));
            }
            terminal.say("course.json was not checked for overrides and dates: " + unusable.getMessage());
        }
        return course;
    }

    /**
     * Why the course holds back a lab from students; empty if it does not, or there is no course.
     *
     * @throws InvalidLab as {@link EarlierSolutions#whyHeld} does
     */
    Optional<String> whyHeld(Installation program, String labId, Terminal terminal) throws IOException {
        return read(terminal).isEmpty()
                ? Optional.empty()
                : new EarlierSolutions(program, course.get(), Instant.now()).whyLabHeld(labId);
    }

    /** Stops if the folder has a course key. Call it for a package that would grade without one. */
    void refuseKeyless(Terminal terminal) throws IOException {
        if (read(terminal).flatMap(CourseFile::courseKey).isPresent()) {
            throw refusal("names a course key, which the package would lack");
        }
        if (course.isEmpty() && !isIgnored && Files.exists(Path.of(CourseKey.USUAL_NAME))) {
            throw new ParameterException(
                    spec.commandLine(),
                    ("nothing was written: the package would lack this folder's %1$s; set ASSAY_COURSE_KEY=%1$s, or add"
                                    + " --ignore-course")
                            .formatted(CourseKey.USUAL_NAME));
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
