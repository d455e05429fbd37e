package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Student;
import java.util.List;

/**
 * The marking that remains to be done for one rubric item or file. These students' grades wait for it.
 *
 * @param name the name of the item or file
 * @param isFile whether it is a file that the course file names, but that has never been read
 * @param students those who are still to be marked, sorted by id; at least one
 * @param total how many students have work to mark, including those who are done
 */
public record Unmarked(String name, boolean isFile, List<Student> students, int total) {
    /** Copies the list. */
    public Unmarked {
        students = List.copyOf(students);
        if (students.isEmpty() || students.size() > total) {
            throw new IllegalArgumentException("%d of %d students are unmarked".formatted(students.size(), total));
        }
    }

    /** For example "design: 29 of 59 to mark". */
    public String describe() {
        return "%s%s: %d of %d to mark".formatted(name, isFile ? " (no such file yet)" : "", students.size(), total);
    }
}
