package dev.assay.grader.course;

import java.util.Optional;

/**
 * A submission after its files were read into the grade database.
 *
 * @param notes what was left out of it; empty if nothing
 * @param failure why its files are not in the database; empty if they are
 */
public record Received(Handin handin, Reading.Row row, String notes, Optional<ClassGrading.Result> failure) {
    /** An attempt that an earlier command has stored. */
    public static Received stored(Reading.Row row) {
        return new Received(
                new Handin(Student.of(row.account()), row.origin(), row.submittedAt()), row, "", Optional.empty());
    }

    static Received failed(Delivery delivery, ClassGrading.Result why) {
        return new Received(
                delivery.handin(), Reading.Row.of(delivery, Reading.Row.NOT_RECEIVED), "", Optional.of(why));
    }

    /** Whether its path does not exist. */
    public boolean isMissing() {
        return failure.filter(result -> result.status() == ClassGrading.Status.MISSING)
                .isPresent();
    }
}
