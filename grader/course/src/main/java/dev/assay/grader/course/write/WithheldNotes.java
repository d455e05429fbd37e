package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.Unmarked;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells staff which grades an export lacks, and whom they wait for: markers, the students, or staff's decision. */
public final class WithheldNotes {
    private WithheldNotes() {}

    /**
     * The notes for one lab, a sentence each.
     *
     * @param withheld the withheld grades that the export would otherwise have
     */
    public static List<String> of(Term term, String labId, List<Mark> withheld) {
        List<String> notes = new ArrayList<>();
        long undecided = count(term, withheld, Problem::needsStaff);
        if (undecided > 0) {
            notes.add("%s: %s withheld; `assay class status` lists the problems and how to resolve them"
                    .formatted(labId, Wording.count(undecided, "grade")));
        }
        long unfinished = count(term, withheld, Problem::awaitsStudents);
        if (unfinished > 0) {
            notes.add("%s: %s withheld for problems that the students can still fix before their deadlines"
                    .formatted(labId, Wording.count(unfinished, "grade")));
        }
        Set<Student> students = withheld.stream().map(Mark::student).collect(Collectors.toSet());
        for (Unmarked item : term.unmarked(labId)) {
            List<String> names = item.students().stream()
                    .filter(students::contains)
                    .map(Student::label)
                    .toList();
            if (!names.isEmpty()) {
                notes.add("%s: not exported until %s is marked: %s"
                        .formatted(labId, item.name(), String.join(", ", names)));
            }
        }
        return notes;
    }

    private static long count(Term term, List<Mark> marks, Predicate<Problem> isCause) {
        return marks.stream()
                .filter(mark -> term.problemsOf(mark).stream().anyMatch(isCause))
                .count();
    }
}
