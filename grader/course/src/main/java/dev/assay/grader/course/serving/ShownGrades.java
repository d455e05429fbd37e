package dev.assay.grader.course.serving;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.ReportedGrade;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A term's marks by student, so that a page costs the same in a class of any size. */
public final class ShownGrades {
    private final Map<String, List<Mark>> calculated;
    private final Map<ReportedGrade.Key, Mark> released = new HashMap<>();
    private final Set<ReportedGrade.Key> unrecorded = new HashSet<>();

    ShownGrades(Term term) {
        calculated = term.marks().stream()
                .collect(Collectors.groupingBy(mark -> mark.student().id()));
        term.labs().forEach(lab -> term.releasedMarks(lab).forEach(mark -> released.put(key(mark), mark)));
    }

    /** The grades whose release is not recorded, and which must not be shown. Fill it before any request gets the view. */
    Set<ReportedGrade.Key> unrecorded() {
        return unrecorded;
    }

    static ReportedGrade.Key key(Mark mark) {
        return new ReportedGrade.Key(mark.labId(), mark.student().id());
    }

    /** A student's marks in the order in which they are due, including those that are withheld. */
    public List<Mark> calculated(String studentId) {
        return calculated.getOrDefault(studentId, List.of());
    }

    /** One of them; empty if nobody has submitted anything for the assignment. */
    public Optional<Mark> calculated(String labId, String studentId) {
        return calculated(studentId).stream()
                .filter(one -> one.labId().equals(labId))
                .findFirst();
    }

    /** A student's mark as the exports have it; empty if nobody has submitted anything for the assignment. */
    public Optional<Mark> released(String labId, String studentId) {
        return Optional.ofNullable(released.get(new ReportedGrade.Key(labId, studentId)));
    }

    boolean isRecorded(Mark mark) {
        return !unrecorded.contains(key(mark));
    }
}
