package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.feedback.GradedFiles;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.IOException;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class explain}: how a student's final grades were calculated. */
@Command(
        name = "explain",
        description = {
            "Show how a student's final grades were calculated.",
            "Each step names the file and row, the field or the action that it came from. The points after a step follow"
                    + " its arrow."
        },
        footer = {"  assay class explain student-1", "  assay class explain student-1 --lab chat"})
final class ClassExplainCommand extends LabCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, email address or name.")
    private String student;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            converter = AssignmentName.class,
            description = "Explain only this lab.")
    private String labId = "";

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.asPreview().openGraded()) {
            Person person = store.person(grades, student, labId);
            Term term = store.term(grades, person.id());
            if (!labId.isEmpty()) {
                Lookup.requireLab(term, labId);
            }
            String name = Wording.oneLine(person.student().label());
            term.rows().stream()
                    .filter(row -> row.student().equals(person.student()))
                    .findFirst()
                    .ifPresentOrElse(
                            row -> {
                                print("%s: %s of %s points in all labs"
                                        .formatted(
                                                name,
                                                StoredScore.points(row.total()),
                                                StoredScore.points(row.possible())));
                                row.marks().stream()
                                        .filter(mark ->
                                                labId.isEmpty() || mark.labId().equals(labId))
                                        .forEach(mark -> explain(mark, term, grades));
                            },
                            () -> print(name
                                    + (grades.ledger().isDropped(person.id())
                                            ? " was dropped in the course file or with `assay class drop`, and has no grades"
                                            : " is a group; name one of its members")));
        }
        return ExitCode.HOLDS;
    }

    private void explain(Mark mark, Term term, Gradebook grades) {
        print("");
        print(mark.labId() + ": "
                + mark.points()
                        .map(points -> StoredScore.points(points) + " of "
                                + StoredScore.points(mark.lab().maxPoints()))
                        .orElse("no grade")
                + (term.isWithheld(mark) ? ", withheld" : ""));
        mark.steps().forEach(step -> print("  " + step.describe()));
        mark.reportedAttempt()
                .ifPresent(attempt -> GradedFiles.sentences(attempt, grades.store())
                        .forEach(line -> print("  " + Wording.oneLine(line))));
        if (!mark.remark().isEmpty()) {
            print("  remark for the student: " + mark.remark());
        }
        term.withheldByStaff(mark).ifPresent(reason -> print("  withheld by staff: " + Wording.oneLine(reason)));
        Predicate<Problem.Case> isOwn =
                one -> one.studentId().equals(mark.student().id());
        for (Problem problem : term.problemsOf(mark)) {
            print((problem.needsStaff() ? "  problem: " : problem.isBlocking() ? "  waiting: " : "  note: ")
                    + (problem.cases().stream().anyMatch(isOwn) ? problem.describe(isOwn) : problem.describe()));
        }
    }

    private void print(String text) {
        terminal.out().println(WorkflowCommands.inert(text));
    }
}
