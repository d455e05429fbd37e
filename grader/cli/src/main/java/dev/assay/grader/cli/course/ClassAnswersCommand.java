package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.io.Readers;
import dev.assay.grader.questions.marking.AnswerKey;
import dev.assay.grader.questions.marking.Marking;
import dev.assay.grader.report.WorkflowCommands;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class answers}: marks the responses to the sheets of {@code assay class questions}. */
@Command(
        name = "answers",
        description = {
            "Mark the students' answers to their questions.",
            "It reads the responses as Moodle, Canvas, Google Forms or a spreadsheet exports them, and compares each"
                    + " row with that student's answer key. It writes a table that `assay class points` can import."
                    + " See docs/how-to/questions.md."
        },
        exitCodeList = {
            "0:The results were written. Rows that were not marked are listed.",
            "2:A file does not exist, a question has no column, or no row belongs to a student.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay class answers responses.csv --points 10",
            "  assay class points answers.csv --lab raft-election"
        })
final class ClassAnswersCommand extends AssayCommand implements OutputGuard.Updater {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(1_000);

    @Parameters(paramLabel = "FILE", description = "The responses: a CSV file with a row for each student.")
    private Path responses;

    @Option(
            names = "--questions",
            paramLabel = "DIR",
            defaultValue = "questions",
            description = "The folder that `assay class questions` wrote, or its key.json (default: ${DEFAULT-VALUE}).")
    private Path questions;

    @Option(
            names = "--points",
            paramLabel = "N",
            description = "The points for a sheet without a mistake (default: the number of questions).")
    private BigDecimal points;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "answers.csv",
            description = "The file for the results (default: ${DEFAULT-VALUE}).")
    private Path out;

    /** The earlier results for the same questions may be a rubric of the course by now. */
    @Override
    public boolean updates(Path existing) throws IOException {
        try {
            return Files.isRegularFile(keyFile())
                    && Marking.isResultOf(AnswerKey.read(keyFile()), DelimitedTable.read(existing));
        } catch (UnusableDataException otherFile) {
            return false;
        }
    }

    private Path keyFile() {
        return Files.isDirectory(questions) ? questions.resolve(AnswerKey.FILE) : questions;
    }

    @Override
    public Integer call() throws IOException {
        Path keyFile = keyFile();
        check(keyFile);
        try {
            AnswerKey key = AnswerKey.read(keyFile);
            Marking marking = new Marking(key, DelimitedTable.read(responses));
            OutputFolder.writeFile(
                    out,
                    marking.csv(points == null ? BigDecimal.valueOf(key.count()) : points)
                            .getBytes(StandardCharsets.UTF_8),
                    Readers.STAFF);
            tell(marking);
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage());
        }
        return ExitCode.HOLDS;
    }

    private void check(Path keyFile) throws IOException {
        if (!TableFile.of(responses).exists()) {
            throw usage("there is no file " + responses);
        }
        if (!Files.isRegularFile(keyFile)) {
            throw usage("there is no answer key %s; pass the folder that `assay class questions` wrote as --questions"
                    .formatted(keyFile));
        }
        if (points != null && (points.signum() <= 0 || points.compareTo(MAX_POINTS) > 0)) {
            throw usage("--points is %s; it must be more than 0 and at most %s".formatted(points, MAX_POINTS));
        }
        if (Files.isDirectory(out)) {
            throw usage("--out: %s is a folder; specify a file".formatted(out));
        }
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
        terminal.say("wrote " + out);
    }

    private static String text(Marking.Tally tally) {
        return "%d of %d answers correct (%d %%)"
                .formatted(tally.correct(), tally.asked(), Math.round(100.0 * tally.correct() / tally.asked()));
    }

    private static String printable(String text) {
        return WorkflowCommands.inert(PrintableText.line(text, Integer.MAX_VALUE));
    }
}
