package dev.assay.grader.cli.course;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.submissions.DownloadOptions;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.questions.repair.ExamFolder;
import dev.assay.grader.questions.repair.ExamLab;
import dev.assay.grader.questions.repair.ExamMarking;
import dev.assay.grader.questions.repair.RepairResult;
import dev.assay.grader.questions.repair.Topic;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The part of {@code assay class answers} that marks a repair exam. */
record ReturnedExams(StoreOption store, SandboxConsent consent, CourseChoices course, Optional<Path> worksheet) {
    /** Where {@code class exam} writes by default. */
    static final String FOLDER = "exam";

    /** Three repairs need far fewer, so more lines suggest a solution that was written from memory. */
    private static final int MANY_LINES = 40;

    private static final int MAX_NAME_CHARS = 200;

    /** What to mark, and where the table of points goes. */
    record Request(ExamFolder folder, Path download, BigDecimal points, Path out) {}

    /** A lab for planting or marking tasks. {@code announce} is told when a start-up cache has to be built first. */
    static ExamLab open(Installation program, Lab lab, Processes processes, Consumer<String> announce)
            throws UnusableDataException {
        AotCaches caches = AotCaches.in(program.cache(), announce);
        return new ExamLab(
                program, lab, processes.compiler(caches), processes.examiner(Examiner.on(program, caches, announce)));
    }

    /** Marks the download, writes the table, and returns the exit code. */
    int mark(Request request, Installation program, Processes processes, Terminal terminal)
            throws IOException, UnusableDataException {
        String name = request.folder.settings().assignment();
        Lab lab = store.assignment(name, program, course).lab();
        ProgressLine line = new ProgressLine(terminal, false);
        try (ExamLab exam = open(program, lab, processes, line::announce);
                Gradebook grades = store.asStored().openGraded();
                UploadFinder download = UploadFinder.read(request.download, options(name, lab, grades))) {
            consent.require(exam.examiner().sandboxStatus(), store::say);
            download.requireAllRows();
            download.remarksExceptProblems().forEach(store::say);
            ClassList people = grades.ledger().classList();
            ExamMarking marking = ExamMarking.of(
                    exam,
                    request.folder,
                    download,
                    people,
                    grades.store()::hasSources,
                    (student, before) -> line.show("marking %d: %s"
                            .formatted(before + 1, PrintableText.line(student.name(), MAX_NAME_CHARS))));
            line.clear();
            marking.problems().forEach(store::say);
            if (marking.returned().isEmpty()) {
                throw new UnusableDataException("nothing in %s could be marked".formatted(request.download));
            }
            write(request, marking, people);
            tell(marking, terminal);
            return marking.problems().isEmpty() ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
        } finally {
            line.clear();
        }
    }

    /** Moodle numbers its participants anew in each assignment, so the exam must not share the lab's name. */
    private DownloadOptions options(String name, Lab lab, Gradebook grades) throws IOException, UnusableDataException {
        return new DownloadOptions(
                name + "-exam",
                store.zone(grades),
                grades.ledger().course().flatMap(CourseFile::dateOrder),
                LabIntake.of(lab),
                worksheet.isEmpty() ? Optional.empty() : Optional.of(MoodleWorksheet.read(worksheet.get())),
                Optional.empty(),
                Optional.empty(),
                /* maxCommits= */ 1,
                List.of(),
                grades.ledger().classList());
    }

    /** Staff may have added partial credit to an earlier table, or have marked another sitting into it. */
    private static void write(Request request, ExamMarking marking, ClassList people)
            throws IOException, UnusableDataException {
        byte[] table = marking.csv(request.points, people).getBytes(StandardCharsets.UTF_8);
        if (Files.isRegularFile(request.out)) {
            byte[] old = TextFile.bytes(request.out);
            if (!request.folder.hasWritten(old) || !marking.covers(new String(old, StandardCharsets.UTF_8), people)) {
                throw new UnusableDataException(
                        ("%s has edits, or students who are not in this download; choose another"
                                        + " --out. No test will have to run again.")
                                .formatted(request.out));
            }
        }
        request.folder.remember(table);
        OutputFolder.writeFile(request.out, table, Readers.STAFF);
    }

    private static void tell(ExamMarking marking, Terminal terminal) {
        Consumer<String> print = text -> terminal.out().println(ClassAnswersCommand.printable(text));
        Collection<RepairResult.Marked> results = marking.results().values();
        print.accept("%s: %d of %d tasks repaired"
                .formatted(
                        Wording.count(results.size(), "student"),
                        results.stream()
                                .mapToInt(one -> one.count(RepairResult.Status.REPAIRED))
                                .sum(),
                        results.size() * Topic.TASKS));
        marking.results().forEach((paper, result) -> {
            String student = "  " + paper.student().label();
            int partial = result.count(RepairResult.Status.PUBLIC_TESTS_ONLY);
            if (partial > 0) {
                print.accept(
                        "%s passes only the public tests in %s".formatted(student, Wording.count(partial, "task")));
            }
            int spoiled = result.count(RepairResult.Status.OWN_TEST_ONLY);
            if (spoiled > 0) {
                print.accept("%s passes the named test of %s, but fails other public tests"
                        .formatted(student, Wording.count(spoiled, "task")));
            }
            if (result.changedLines() > MANY_LINES) {
                print.accept("%s changed %d lines".formatted(student, result.changedLines()));
            }
        });
        List<String> unmarked = marking.returned().stream()
                .filter(paper -> !marking.results().containsKey(paper))
                .map(paper -> paper.student().label())
                .toList();
        if (!unmarked.isEmpty()) {
            print.accept("no points were entered for %s; fix their uploads and mark again, or add their rows"
                    .formatted(String.join(", ", unmarked)));
        }
        if (!marking.absent().isEmpty()) {
            print.accept("no upload was assigned to "
                    + marking.absent().stream().map(Student::label).collect(Collectors.joining(", ")));
        }
    }
}
