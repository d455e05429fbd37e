package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.input.lab.LabManifest;
import java.util.Optional;

/**
 * What the server may do with one assignment at the time of a {@link CourseView}.
 *
 * @param inputs identify the scores that are made now
 * @param whyHeld why students must not get it, whatever its release date is; only for staff
 * @param isStopped whether the lab itself must not be published, so that even its results could reveal tests
 * @param isOver whether nobody can earn points from its hidden tests any more
 * @param audience how much students see of hidden failures
 */
public record ServedLab(
        Assignment assignment,
        GradeInputs inputs,
        Optional<String> whyHeld,
        boolean isStopped,
        boolean isOver,
        Audience audience) {

    /** The assignment's name. */
    public String name() {
        return assignment.name();
    }

    /** The lab's manifest, with the assignment's steps and overrides. */
    public LabManifest manifest() {
        return assignment.lab().manifest();
    }

    /** Whether the daily limit has anything to protect. */
    boolean hasSecrets() {
        return !isOver && manifest().entries().stream().anyMatch(LabManifest.Test::isHidden);
    }
}
