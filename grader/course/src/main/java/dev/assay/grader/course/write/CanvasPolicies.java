package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CanvasName;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.read.table.LocalNumber;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the values that Canvas enters by itself. Its missing submission policy gives 0 at the deadline, and that 0
 * stays when the work arrives. Its late policy lowers each imported grade, and an export shows only the lowered one.
 *
 * @param download the digest of the gradebook that is being filled in
 */
record CanvasPolicies(Policy policy, String download) {
    /** Who probably put a value into a cell, in case no export wrote it. */
    ExportedCells.Author author(Mark mark, String cell, ExportedCells cells) {
        Optional<BigDecimal> value = LocalNumber.read(cell);
        List<Attempt> attempts = mark.basis().standing().attempts();
        long late = attempts.stream().filter(one -> isLate(mark, one)).count();
        if (value.isEmpty() || late == 0) {
            return ExportedCells.Author.STAFF;
        }
        // A 0 that has replaced an exported grade is deliberate, and so is one for a student who was on time.
        if (value.get().signum() == 0 && late == attempts.size() && cells.isFirstDownload(mark, download)) {
            return ExportedCells.Author.MISSING_POLICY;
        }
        boolean isLowered = cells.written(mark).stream()
                .flatMap(text -> LocalNumber.read(text).stream())
                .anyMatch(written -> written.compareTo(value.get()) > 0);
        return isLowered && policy.lateIn(mark.labId()).isLeftToCanvas()
                ? ExportedCells.Author.LATE_POLICY
                : ExportedCells.Author.STAFF;
    }

    /** Canvas may not know of an extension, so the class's deadline counts too. */
    private boolean isLate(Mark mark, Attempt attempt) {
        String file = attempt.origin().substring(attempt.origin().lastIndexOf('/') + 1);
        List<CanvasName> names = CanvasName.readings(file);
        if (!names.isEmpty()) {
            return names.stream().anyMatch(CanvasName::isLate);
        }
        Instant time = attempt.submittedAt().orElse(Instant.MIN);
        return time.isAfter(policy.dueOrNever(mark.labId()))
                || mark.basis().deadline().filter(time::isAfter).isPresent();
    }
}
