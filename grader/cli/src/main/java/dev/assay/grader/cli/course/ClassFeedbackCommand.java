package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.core.score.FeedbackLevel;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.FeedbackFolder;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.course.write.feedback.ClassFeedback;
import dev.assay.grader.course.write.feedback.FullFeedback;
import dev.assay.grader.course.write.feedback.LimitedFeedback;
import dev.assay.grader.course.write.feedback.UploadPackages;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
                    + " docs/reference/gradebook.md."
        },
        exitCodeList = {
            "0:The feedback was written.",
            "2:The lab or grade database does not exist, nothing has been graded for this lab, or `--feedback full`"
                    + " has to wait.",
            ExitCode.ERROR_HELP
        },
        footer = "  assay class feedback --lab raft-election --submissions submissions.zip --out feedback")
final class ClassFeedbackCommand extends LabCommand {
    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--submissions",
            paramLabel = "PATH",
            description = "The Canvas or Moodle download that was graded, or a CSV file whose"
                    + " paths point into such a download. The platform uses the download's file names to match feedback"
                    + " to students.")
    private Path submissions;

    @Option(
            names = "--feedback",
            paramLabel = "LEVEL",
            description = "The feedback level, `standard` or `full`. Full feedback adds the values, source line and"
                    + " diagram of failed hidden tests. The default is the level in the course file, or `standard` if"
                    + " none is set there. Full feedback waits until no attempt of any student can count.")
    private FeedbackLevel level;

    @Option(
            names = "--student",
            paramLabel = "STUDENT",
            description = "Write only this student's feedback. Full feedback then does not wait for the other"
                    + " students. Repeat the option for several students.")
    private List<String> only = List.of();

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
        if (!only.isEmpty() && FeedbackFolder.isKeptByUpdate(out)) {
            throw usage("--out %s has the whole class's feedback, which --student would remove; name another folder"
                    .formatted(out));
        }
        Installation program = program();
        try (Gradebook grades = store.openForRelease()) {
            Lab lab = program.labFolders().lab(grades.ledger().labOf(labId));
            Term term = store.termWith(grades, labId);
            FeedbackLevel chosen = level(program, grades, term);
            Set<String> ids = only.stream().map(text -> store.person(grades, text, labId).id()).collect(Collectors.toSet());
            var limited = new LimitedFeedback(term, grades.ledger(), grades.store(), labs(program, grades), Instant.now());
            List<Mark> all = limited.marks(labId, store::say).stream()
                    .filter(mark -> only.isEmpty() || ids.contains(mark.student().id()))
                    .toList();
            grades.noteReleased(term, mark -> mark.labId().equals(labId) && !limited.revealsResult(mark));
            Optional<UploadPackages> packages = submissions == null
                    ? Optional.empty()
                    : Optional.of(new UploadPackages(submissions, grades.ledger()));
            ClassFeedback feedback = ClassFeedback.of(grades.store(), lab.manifest(), all, packages, chosen.audience());
            new OutputGuard(spec).check(out, feedback.files());
            folder.write(feedback.files());
            tell(feedback, all);
            packages.flatMap(UploadPackages::fileTypeNote).ifPresent(store::say);
        } catch (UnusableDataException unfit) {
            throw usage("--submissions: " + unfit.getMessage());
        }
        return ExitCode.HOLDS;
    }

    /** Only an explicit request for full feedback is refused, so that a script that follows the course file goes on. */
    private FeedbackLevel level(Installation program, Gradebook grades, Term term) {
        Optional<CourseFile> course = grades.ledger().course();
        if (level == null ? course.filter(CourseFile::isFullFeedback).isEmpty() : level == FeedbackLevel.STANDARD) {
            return FeedbackLevel.STANDARD;
        }
        Optional<String> held = new FullFeedback(term, course, labs(program, grades)).whyHeld(labId, Instant.now());
        if (held.isEmpty() || !only.isEmpty()) {
            return FeedbackLevel.FULL;
        }
        if (level != null) {
            throw usage("nothing was written: %s, or name students with --student".formatted(held.get()));
        }
        store.say("%s gets standard feedback for now: %s".formatted(labId, held.get()));
        return FeedbackLevel.STANDARD;
    }

    private Function<String, Lab> labs(Installation program, Gradebook grades) {
        // The overrides of a stored course file cannot be read, so all of its lab's tests count then.
        return name -> store.course()
                .map(file -> file.assigned(name, program.labFolders()))
                .orElseGet(() -> program.labFolders().lab(grades.ledger().labOf(name)));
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
