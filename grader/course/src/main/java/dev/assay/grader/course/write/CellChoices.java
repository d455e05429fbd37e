package dev.assay.grader.course.write;

import java.util.Map;
import java.util.Optional;

/**
 * What staff have chosen for the values in a platform's file that Assay did not write.
 *
 * @param byStudent by the student's id
 * @param forOthers for all other students; empty if staff have not chosen
 */
public record CellChoices(Map<String, Choice> byStudent, Optional<Choice> forOthers) {
    public static final CellChoices NONE = new CellChoices(Map.of(), Optional.empty());

    /** The names are stored. */
    public enum Choice {
        KEEP,
        REPLACE
    }

    /**
     * The choice for one student's cell.
     *
     * @param needsName whether only a choice that names the student can replace the value
     */
    Optional<Choice> of(String studentId, boolean needsName) {
        return Optional.ofNullable(byStudent.get(studentId))
                .or(() -> forOthers.filter(choice -> choice == Choice.KEEP || !needsName));
    }
}
