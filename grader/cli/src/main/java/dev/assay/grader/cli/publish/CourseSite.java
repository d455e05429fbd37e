package dev.assay.grader.cli.publish;

import dev.assay.grader.EarlierSolution;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.Overrides;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes from a course file what students may see, and builds the projects that the course site offers. */
final class CourseSite {
    /** Built-in labs whose student projects contain the solutions to other labs. */
    private static final Map<String, List<String>> SOLUTIONS_INSIDE =
            Map.of("raft-log", List.of("raft-election"), "raft-key-value", List.of("raft-election", "raft-log"));

    private final Installation program;
    private final CourseFile file;
    private final Instant now;

    CourseSite(Installation program, CourseFile file, Instant now) {
        this.program = program;
        this.file = file;
        this.now = now;
    }

    /**
     * The course with some of its labs.
     *
     * @param warn is told about projects that give away a solution before its deadline
     * @throws InvalidLab if a lab's dates or overrides cannot be used
     */
    Course course(List<String> ids, Consumer<String> warn) {
        List<Course.Assignment> labs = new ArrayList<>();
        for (String id : ids) {
            checkDates(id, warn);
            CourseFile.LabSettings settings = file.labs().get(id);
            LabManifest stated = program.labFolders().lab(id).manifest();
            labs.add(new Course.Assignment(
                    settings.overrides()
                            .map(path -> Overrides.read(path, stated).manifest())
                            .orElse(stated),
                    settings.overrides().isPresent(),
                    settings.testPoints(),
                    settings.maxPoints(),
                    file.publications().get(id).release(),
                    due(id),
                    file.publications().get(id).howToSubmit()));
        }
        Policy policy = file.policy();
        Course.LateRules rules = new Course.LateRules(
                policy.attempts() == Policy.Attempts.BEST,
                policy.grace(),
                policy.freeDays(),
                policy.mostFreeDays(),
                policy.lossPerDay(),
                Optional.of(policy.mostDays()).filter(days -> days != Integer.MAX_VALUE));
        return new Course(file.title().filter(title -> !title.isBlank()).orElse("Labs"), rules, labs, now);
    }

    /** The same zip as {@code assay publish students} writes with the lab's settings into a new folder. */
    byte[] project(Lab lab) throws IOException {
        Publication settings = file.publications().get(lab.manifest().id());
        StudentPackage.Contents contents =
                new StudentPackage.Contents(settings.hasOpenTests(), settings.hasStressTests());
        Bundle earlierLab = new Bundle();
        if (settings.allowsOwn()) {
            Lab earlier = EarlierSolution.labBeneath(lab, program.labFolders())
                    .orElseThrow(() -> invalid(lab.manifest().id(), "builds on no earlier lab; remove allowOwn"));
            new ProgramFiles(earlierLab, StudentPackage.HOME + "/").addPublic(earlier);
        }
        return new StudentPackage(program, lab, contents)
                .bundle(earlierLab, Optional.empty())
                .zipped(lab.manifest().id());
    }

    /** Checks the whole schedule now, so that a later unattended build does not fail on a release date. */
    private void checkDates(String id, Consumer<String> warn) {
        Optional<ZonedDateTime> release = file.publications().get(id).release();
        if (release.isPresent() && due(id).filter(release.get()::isAfter).isPresent()) {
            throw invalid(id, "is due before its release; correct one of the two dates");
        }
        Instant visible = visibleFrom(id);
        for (String earlier : SOLUTIONS_INSIDE.getOrDefault(id, List.of())) {
            if (file.labs().containsKey(earlier) && visibleFrom(earlier).isAfter(visible)) {
                throw invalid(
                        id,
                        "contains the solution to %s, which is released later; set its release after that lab's deadline"
                                .formatted(earlier));
            }
            if (due(earlier).filter(time -> time.toInstant().isAfter(visible)).isPresent()) {
                warn.accept(
                        "warning: the project of %s contains the solution to %s, and is released before that lab is due"
                                .formatted(id, earlier));
            }
        }
    }

    private Instant visibleFrom(String id) {
        return file.publications()
                .get(id)
                .release()
                .map(ZonedDateTime::toInstant)
                .filter(now::isBefore)
                .orElse(now);
    }

    private Optional<ZonedDateTime> due(String id) {
        return Optional.ofNullable(file.policy().due().get(id));
    }

    private InvalidLab invalid(String id, String problem) {
        return new InvalidLab(List.of("%s: %s %s".formatted(file.file(), id, problem)));
    }
}
