package dev.assay.grader.cli.course;

import com.google.gson.JsonPrimitive;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.questions.marking.AnswerKey;
import dev.assay.grader.questions.marking.Marking;
import dev.assay.grader.questions.repair.ExamFolder;
import dev.assay.grader.questions.repair.ExamMarking;
import dev.assay.grader.questions.repair.Topic;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class answers}: marks the quiz of {@code assay class questions}, or the exam of {@code class exam}. */
@Command(
        name = "answers",
        description = {
            "Mark the students' answers to their questions, or their repair exams.",
            "For a quiz, it reads the responses as Moodle, Canvas, Google Forms or a spreadsheet exports them, and"
                    + " compares each row with that student's answer key. See docs/how-to/questions.md.",
            "For a repair exam, it reads any download that `assay class update` accepts, and tests the returned code."
                    + " That code never becomes an attempt at the lab. See docs/how-to/repair-exam.md.",
            "It writes the points as a rubric, and prints how to declare it in the course file."
        },
        exitCodeList = {
            "0:The results were written. Rows of a quiz that were not marked are listed.",
            "1:The results were written, but some or all returned exams got no points. They are listed.",
            "2:A file does not exist, a question has no column, or nothing belongs to a student.",
            ExitCode.ERROR_HELP
        },
        footer = {"  assay class answers responses.csv --points 10", "  assay class answers returned.zip --points 30"})
final class ClassAnswersCommand extends LabCommand implements OutputGuard.Updater {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(1_000);

    @Parameters(
            paramLabel = "PATH",
            description = "The responses to a quiz, as a table with a row for each student, or the returned exams.")
    private Path responses;

    @Option(
            names = {"--key", "--questions"},
            paramLabel = "DIR",
            description = "The folder that `assay class questions` or `assay class exam` wrote, or its key.json"
                    + " (default: questions or exam, whichever exists; if both do, questions for a table).")
    private Path questions;

    @Option(
            names = "--points",
            paramLabel = "N",
            description = "The points for a sheet or an exam without a mistake (default: the item's max in the course"
                    + " file, or else the number of questions or tasks).")
    private BigDecimal points;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file for the results (default: answers.csv for a quiz, and exam.csv for an exam).")
    private OutputFile out;

    @Option(
            names = "--worksheet",
            paramLabel = "FILE",
            description = "For a repair exam: Moodle's grading worksheet of the assignment that collected it.")
    private Path worksheet;

    @Mixin
    private StoreOption store;

    @Mixin
    private SandboxConsent consent;

    @Mixin
    private CourseChoices course;

    /** The earlier results for the same questions may be a rubric of the course by now. */
    @Override
    public boolean updates(Path existing) throws IOException {
        Optional<ExamFolder> exam = ExamFolder.ofKey(keyFile());
        if (exam.isPresent()) {
            return exam.get().hasWritten(TextFile.bytes(existing));
        }
        try {
            return Files.isRegularFile(keyFile())
                    && Marking.isResultOf(AnswerKey.read(keyFile()), DelimitedTable.read(existing));
        } catch (UnusableDataException otherFile) {
            return false;
        }
    }

    private Path keyFile() {
        boolean isExam = Files.exists(Path.of(ReturnedExams.FOLDER, AnswerKey.FILE))
                && !(DelimitedTable.isNamedLikeOne(responses) && Files.exists(Path.of("questions", AnswerKey.FILE)));
        Path named = questions != null ? questions : Path.of(isExam ? ReturnedExams.FOLDER : "questions");
        return Files.isDirectory(named) || questions == null ? named.resolve(AnswerKey.FILE) : named;
    }

    @Override
    public Integer call() throws IOException {
        Path keyFile = keyFile();
        Optional<ExamFolder> exam = ExamFolder.ofKey(keyFile);
        Path table = out != null ? out.path() : Path.of(exam.isPresent() ? "exam.csv" : "answers.csv");
        check(keyFile, table);
        try {
            if (exam.isPresent()) {
                Optional<BigDecimal> declared =
                        declaredMax(store.lab(exam.get().settings().assignment()).stream(), ExamMarking.ITEM);
                if (points != null && declared.isPresent() && points.compareTo(declared.get()) != 0) {
                    throw usage("--points is %s, but the course file gives the exam %s; change one of them"
                            .formatted(points, declared.get().toPlainString()));
                }
                BigDecimal max = points != null ? points : declared.orElse(BigDecimal.valueOf(Topic.TASKS));
                int exitCode = new ReturnedExams(store, consent, course, Optional.ofNullable(worksheet))
                        .mark(
                                new ReturnedExams.Request(exam.get(), responses, max, table),
                                program(),
                                processes,
                                terminal);
                tellDeclaration(table, ExamMarking.ITEM, max);
                return exitCode;
            }
            AnswerKey key = AnswerKey.read(keyFile);
            Marking marking = new Marking(key, DelimitedTable.read(responses));
            Path place = table.toAbsolutePath().normalize();
            BigDecimal max = points != null
                    ? points
                    : declaredMax(
                                    store.course().stream()
                                            .flatMap(file -> file.labs().values().stream())
                                            .filter(lab -> lab.rubric().stream()
                                                    .anyMatch(one -> one.toAbsolutePath()
                                                            .normalize()
                                                            .equals(place))),
                                    Marking.ITEM)
                            .orElse(BigDecimal.valueOf(key.count()));
            if (Files.isRegularFile(table)
                    && Files.size(table) > 0
                    && !marking.canReplace(DelimitedTable.read(table), max)) {
                throw usage(
                        ("%s has edits, other points for a sheet, or students who are not in these responses; choose"
                                        + " another --out")
                                .formatted(table));
            }
            OutputFolder.writeFile(table, marking.csv(max).getBytes(StandardCharsets.UTF_8), Readers.STAFF);
            tell(marking);
            tellDeclaration(table, Marking.ITEM, max);
            return ExitCode.HOLDS;
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage());
        }
    }

    private static Optional<BigDecimal> declaredMax(Stream<CourseFile.LabSettings> labs, String item) {
        return labs.flatMap(lab -> RubricItem.find(lab.items(), item).stream())
                .filter(one -> one.kind() == RubricItem.Kind.POINTS)
                .map(one -> new BigDecimal(StoredScore.points(one.max())))
                .findFirst();
    }

    private void check(Path keyFile, Path table) throws IOException {
        if (!Files.exists(responses) && !TableFile.of(responses).exists()) {
            throw usage("there is no file " + responses);
        }
        if (!Files.isRegularFile(keyFile)) {
            throw usage(("there is no answer key %s; pass the folder that `assay class questions` or `assay class exam`"
                            + " wrote as --key")
                    .formatted(keyFile));
        }
        if (points != null && (points.signum() <= 0 || points.compareTo(MAX_POINTS) > 0)) {
            throw usage("--points is %s; it must be more than 0 and at most %s".formatted(points, MAX_POINTS));
        }
        if (Files.isDirectory(table)) {
            throw usage("--out: %s is a folder; specify a file".formatted(table));
        }
        if (OutputGuard.isSame(table, keyFile)) {
            throw usage(
                    "the output would overwrite %s, which is an input of this command or course; choose another place with --out"
                            .formatted(table));
        }
        new OutputGuard(spec).check(table);
    }

    private void tellDeclaration(Path table, String item, BigDecimal max) {
        terminal.out()
                .println(
                        "To count the points, add this to the assignment in the course file, and make room for them with `testPoints`:");
        terminal.out()
                .println("  \"rubric\": %s, \"items\": { \"%s\": { \"max\": %s } }"
                        .formatted(new JsonPrimitive(table.toString().replace('\\', '/')), item, max.toPlainString()));
        terminal.say("wrote " + table);
    }

    private void tell(Marking marking) {
        marking.warnings().forEach(warning -> terminal.err().println("assay: " + printable(warning)));
        Marking.Tally all = marking.byKind().values().stream().reduce(new Marking.Tally(0, 0), Marking.Tally::plus);
        terminal.out().println("%s: %s".formatted(Wording.count(marking.students(), "student"), text(all)));
        marking.byKind()
                .forEach((kind, tally) -> terminal.out()
                        .println("  %s: %s".formatted(kind.name().toLowerCase(Locale.ROOT), text(tally))));
        if (!marking.absent().isEmpty()) {
            String students = marking.absent().stream().map(Student::label).collect(Collectors.joining(", "));
            terminal.out().println("no response from " + printable(students));
        }
    }

    private static String text(Marking.Tally tally) {
        return "%d of %d answers correct (%d %%)"
                .formatted(tally.correct(), tally.asked(), Math.round(100.0 * tally.correct() / tally.asked()));
    }

    static String printable(String text) {
        return WorkflowCommands.inert(PrintableText.line(text, Integer.MAX_VALUE));
    }
}
