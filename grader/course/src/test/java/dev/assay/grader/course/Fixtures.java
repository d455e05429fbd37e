package dev.assay.grader.course;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.Calculation;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Provenance;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.CellChoices;
import dev.assay.grader.course.write.ExportedCells;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Records for the tests that need no store. */
public final class Fixtures {
    /** The basis of a final grade that was not calculated. */
    public static final Mark.Basis NO_BASIS = new Mark.Basis(
            standing(List.of()), List.of(), Optional.empty(), false, Optional.empty(), List.of(), List.of());

    private Fixtures() {}

    public static Attempt attempt(
            Student student,
            Optional<Instant> time,
            String digest,
            StoredScore score,
            StoredGrade.Cost cost,
            Map<String, String> chains,
            Correction... corrections) {
        Run run = new Run(0, Source.of("", Source.Role.COMMAND, "", Optional.empty()), 0, Optional.empty(), true, 0);
        return new Attempt(
                student,
                submission(student, digest, time),
                new StoredGrade(
                        new GradeKey(
                                digest, new GradeInputs("lab", "grader", "25", Optional.empty(), Optional.empty())),
                        "",
                        score,
                        cost,
                        chains),
                new Provenance(run, run, false, Optional.empty(), false, false),
                Optional.empty(),
                Optional.empty(),
                List.of(corrections),
                Optional.empty(),
                Optional.empty(),
                "",
                Map.of());
    }

    public static Submission submission(Student student, String digest, Optional<Instant> time) {
        return new Submission(student.id(), digest, time, "", 0, 0);
    }

    /** The final grades when nothing but the policy and the attempts, by lab, decides. */
    public static List<Mark> marks(Policy policy, List<Student> students, Map<String, List<Attempt>> attempts) {
        return Calculation.marks(
                policy,
                attempts.keySet(),
                students,
                (lab, student) -> standing(attempts.get(lab).stream()
                        .filter(one -> one.student().equals(student))
                        .toList()));
    }

    private static Standing standing(List<Attempt> attempts) {
        return new Standing(
                Optional.empty(),
                false,
                CourseFile.LabSettings.DEFAULT,
                List.of(),
                Optional.empty(),
                List.of(),
                attempts,
                false,
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.of(),
                Map.of());
    }

    /** Stores a class list of one student. */
    public static void enroll(ClassStore store, Student student) {
        store.readings()
                .add(
                        new Reading(
                                Source.of("", Source.Role.COMMAND, student.id(), Optional.empty()),
                                Fact.of(student),
                                List.of()),
                        List.of(),
                        List.of());
    }

    public static Ledger ledger(ClassStore store) {
        return new Ledger(store.snapshot());
    }

    /** The record of a course that has never exported a grade. */
    public static ExportedCells noExports() {
        return new ExportedCells(_ -> Map.of(), new ClassList(List.of(), List.of()), CellChoices.NONE);
    }
}
