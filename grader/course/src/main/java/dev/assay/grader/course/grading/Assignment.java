package dev.assay.grader.course.grading;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.model.Cap;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.Overrides;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A lab as a course assigns it.
 *
 * @param name keys the submissions and final grades. Scores and queued work depend only on the lab, so assignments with the same overrides share them
 * @param lab with the course key and the assignment's overrides
 */
public record Assignment(String name, Lab lab) {
    /**
     * An assignment of a course, or an installed lab that the course does not assign.
     *
     * @param key the file with the course key, in place of the course file's
     * @param overrides a file of overrides, in place of the course file's
     * @throws Refusal if the name is neither, a cap names nothing in the lab, or one of the files cannot be used
     */
    public static Assignment of(
            CourseFile course, String name, LabFolders labs, Optional<Path> key, Optional<Path> overrides) {
        boolean isUnassignedLab =
                labs.ids().contains(name) && course.assignmentsOf(name).isEmpty();
        course.unknownName(name)
                .filter(_ -> !isUnassignedLab)
                .or(() -> course.nameCollision(labs.ids()))
                .ifPresent(message -> {
                    throw new Refusal(Topic.LAB, message);
                });
        Lab stock = labs.lab(course.labOf(name));
        try {
            Lab lab = overrides.isPresent()
                    ? stock.with(Overrides.read(overrides.get(), stock.manifest()))
                    : course.assigned(name, labs);
            for (Cap cap : course.lab(name).map(CourseFile.LabSettings::caps).orElse(List.of())) {
                cap.objection(Cap.namesIn(lab.manifest())).ifPresent(message -> {
                    throw new Refusal(
                            Topic.COURSE_FILE,
                            "%s: labs.%s.caps: %s; fix the name, or remove the cap"
                                    .formatted(course.file(), name, message));
                });
            }
            Optional<Path> keyFile = key.or(course::courseKey);
            return new Assignment(name, keyFile.isPresent() ? lab.with(CourseKey.read(keyFile.get())) : lab);
        } catch (CourseKey.Unfit | InvalidLab unfit) {
            throw new Refusal(Topic.COURSE_FILE, unfit.getMessage());
        }
    }
}
