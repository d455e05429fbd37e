package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Student;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.feedback.ClassFeedback;
import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.course.gradebook.SkippedStudents;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.publish.PublishedFolder;
import dev.assay.grader.score.FeedbackLevel;
import java.io.IOException;
import java.nio.file.Path;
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
            "Writes for each student the report and a short text: points, what to mend first, and the command that "
                    + "repeats the failure. It comes from the store, nothing is graded again, and it says of hidden "
                    + "tests only what the lab lets students know.",
            "With --submissions there is also a package that Canvas or Moodle takes back; docs/how-to/return-feedback.md says where."
        },
        exitCodeList = {"0:written", "2:there is no such lab or store, or nothing in it for this lab"},
        footer = "  assay class feedback --lab raft-election --submissions submissions.zip --out feedback")
final class ClassFeedbackCommand extends LabCommand {
    /** Names the files of the last time, so that what is no longer true goes. */
    private static final String LIST = ".assay-feedback";

    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "A lab's id.")
    private String labId;

    @Option(
            names = "--submissions",
            paramLabel = "PATH",
            description = "What was graded, as `assay class grade` has taken it: the download of Canvas or Moodle, or a "
                    + "roster whose paths lead into one. Its names tell the platform whose feedback it gets.")
    private Path submissions;

    @Option(
            names = "--feedback",
            paramLabel = "LEVEL",
            description = "standard, or full to show the values, line and drawing of hidden failures (default: the "
                    + "course file's, or standard).")
    private FeedbackLevel level;

    @Mixin
    private MarksOption marks;

    @Mixin
    private StoreOption store;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "feedback",
            description = "Where it goes: a new folder, or that of the last time (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        PublishedFolder folder = new PublishedFolder(out, LIST);
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
        Installation program = program();
        try (ClassStore grades = store.openExisting()) {
            Lab lab = program.labFolders().lab(labId);
            boolean isFull = store.course().filter(CourseFile::isFullFeedback).isPresent();
            FeedbackLevel chosen = level != null ? level : isFull ? FeedbackLevel.FULL : FeedbackLevel.STANDARD;
            List<Mark> all = marks.of(store, grades, labId);
            ClassFeedback feedback =
                    ClassFeedback.of(grades, lab.manifest(), all, Optional.ofNullable(submissions), chosen.audience());
            folder.write(feedback.files());
            tell(feedback, all);
        } catch (UnusableDataException unfit) {
            throw usage("--submissions: " + unfit.getMessage());
        }
        return ExitCode.HOLDS;
    }

    private void tell(ClassFeedback feedback, List<Mark> all) {
        terminal.out().println("%s: feedback for %d %s".formatted(
                labId, feedback.students(), feedback.students() == 1 ? "student" : "students"));
        Set<Student> silent = Set.copyOf(feedback.silent());
        SkippedStudents skipped = new SkippedStudents();
        for (Mark mark : all) {
            if (silent.contains(mark.student())) {
                String reason = mark.isWaiting() ? "not graded yet"
                        : mark.notes().isEmpty() ? "no submission"
                        : "no graded submission (%s)".formatted(mark.remark());
                skipped.add(reason, mark.student().label());
            }
        }
        skipped.notes().forEach(note -> terminal.out().println("  " + PrintableText.line(note, Integer.MAX_VALUE)));
        terminal.say("wrote " + out.resolve("students"));
        if (feedback.canvas() > 0) {
            terminal.say("wrote %s, %d students".formatted(out.resolve(ClassFeedback.CANVAS), feedback.canvas()));
        }
        if (feedback.moodle() > 0) {
            terminal.say("wrote %s, %d students".formatted(out.resolve(ClassFeedback.MOODLE), feedback.moodle()));
        }
        if (!feedback.unreturned().isEmpty()) {
            store.say("%s has nothing of these, so they are in no package: %s".formatted(
                    submissions, names(feedback.unreturned())));
        }
    }

    private static String names(List<Student> students) {
        return students.stream().map(Student::label).collect(Collectors.joining(", "));
    }
}
