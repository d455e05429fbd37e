package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import java.util.List;
import java.util.Optional;

/**
 * An attempt whose score may say nothing about the student's work, and which could raise their final grade.
 *
 * @param reasons at least one
 * @param untriedCopies the spare copies whose scores could settle some of the reasons
 * @param overlay present if earlier uploads may have files that it lacks
 */
public record UntestedWork(
        Mark mark,
        Attempt attempt,
        List<String> reasons,
        List<Receipt.Copy> untriedCopies,
        Optional<Overlay> overlay) {}
