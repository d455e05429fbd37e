package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.course.write.feedback.ClassFeedback;
import dev.assay.grader.course.write.feedback.UploadPackages;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.publish.PublishedFolder;
import dev.assay.grader.score.FeedbackLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class feedback}: what goes back to each student. */
@Command(
        name = "feedback",
        description = {
            "Write a report and a short summary for each student.",
            "The summary gives the points, what to fix first, and the command that replays the failure. Feedback is"
                    + " built from the grade database without regrading. It shows only the details of hidden tests that"
                    + " the lab allows.",
            "With --submissions, it also writes a zip that you can upload to Canvas or Moodle. See"
                    + " docs/how-to/return-feedback.md."
        },
        exitCodeList = {
            "0:The feedback was written.",
            "2:The lab or grade database does not exist, or nothing has been graded for this lab.",
            ExitCode.ERROR_HELP
        },
        footer = "  assay class feedback --lab raft-election --submissions submissions.zip --out feedback")
final class ClassFeedbackCommand extends LabCommand {
    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--submissions",
            paramLabel = "PATH",
            description = "The Canvas or Moodle download that you passed to `assay class grade`, or a CSV file whose"
                    + " paths point into such a download. The platform uses the download's file names to match feedback"
                    + " to students.")
    private Path submissions;

    @Option(
            names = "--feedback",
            paramLabel = "LEVEL",
            description = "The feedback level, `standard` or `full`. Full feedback adds the values, source line and"
                    + " diagram of failed hidden tests. The default is the level in the course file, or `standard` if"
                    + " none is set there.")
    private FeedbackLevel level;

    @Mixin
    private MarksOption marks;

    @Mixin
    private StoreOption store;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "feedback",
            description = "Output folder (default: ${DEFAULT-VALUE}). It must be new, empty, or from an earlier run of"
                    + " this command.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        PublishedFolder folder = new PublishedFolder(out, ClassFeedback.LIST);
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
        Installation program = program();
        try (Gradebook grades = store.openGraded()) {
            Lab lab = program.labFolders().lab(grades.ledger().labOf(labId));
            boolean isFull = grades.ledger().course().filter(CourseFile::isFullFeedback).isPresent();
            FeedbackLevel chosen = level != null ? level : isFull ? FeedbackLevel.FULL : FeedbackLevel.STANDARD;
            Term term = marks.termWith(store, grades, labId);
            List<Mark> all = term.releasedMarks(labId);
            grades.noteReleased(term, List.of(labId), store::say);
            Optional<UploadPackages> packages = submissions == null
                    ? Optional.empty()
                    : Optional.of(new UploadPackages(submissions, grades.ledger()));
            ClassFeedback feedback = ClassFeedback.of(grades.store(), lab.manifest(), all, packages, chosen.audience());
            new OutputGuard(spec).check(out, feedback.files());
            folder.write(feedback.files());
            tell(feedback, all);
            packages.flatMap(UploadPackages::fileTypeNote).ifPresent(store::say);
            if (chosen == FeedbackLevel.FULL) {
                ClassFeedback.openDeadlines(all, Instant.now()).ifPresent(terminal::say);
            }
        } catch (UnusableDataException unfit) {
            throw usage("--submissions: " + unfit.getMessage());
        }
        return ExitCode.HOLDS;
    }

    private void tell(ClassFeedback feedback, List<Mark> all) {
        terminal.out().println("%s: feedback for %s".formatted(labId, Wording.count(feedback.students(), "student")));
        Set<Student> silent = Set.copyOf(feedback.silent());
        SkippedStudents skipped = new SkippedStudents();
        for (Mark mark : all) {
            if (silent.contains(mark.student())) {
                String reason = mark.isWaiting() ? "not graded yet"
                        : mark.basis().standing().whyNothing().isEmpty() ? "no submission"
                        : "no graded submission (%s)".formatted(mark.remark());
                skipped.add(reason, mark.student().label());
            }
        }
        skipped.notes().forEach(note -> terminal.out().println("  " + PrintableText.line(note, Integer.MAX_VALUE)));
        terminal.say("wrote " + out.resolve("students"));
        if (feedback.canvas() > 0) {
            terminal.say("wrote %s, %s".formatted(
                    out.resolve(ClassFeedback.CANVAS), Wording.count(feedback.canvas(), "student")));
        }
        if (feedback.moodle() > 0) {
            terminal.say("wrote %s, %s".formatted(
                    out.resolve(ClassFeedback.MOODLE), Wording.count(feedback.moodle(), "student")));
        }
        if (!feedback.unreturned().isEmpty()) {
            store.say("no submission from %s counts for these students, so their feedback is not in the upload zip: %s"
                    .formatted(
                    submissions, names(feedback.unreturned())));
        }
    }

    private static String names(List<Student> students) {
        return students.stream().map(Student::label).collect(Collectors.joining(", "));
    }
}
