package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.course.calculate.ComparedAttempts;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.ClassReport;
import dev.assay.grader.course.write.CodeMatches;
import dev.assay.grader.course.write.CoursePage;
import dev.assay.grader.input.io.Readers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class report}: how the class has done, on one page. */
@Command(
        name = "report",
        description = {
            "Write an HTML report on one lab or on the whole course.",
            "The lab report opens with what needs your attention. It shows the grade distribution, the points lost on"
                    + " each test, mistakes that occur together, and who has not submitted. The course report shows"
                    + " each student's grade in each lab, totals,"
                    + " lateness, and anything that needs your attention.",
            "The report reveals which rules were violated in hidden tests, so keep it from students."
        },
        exitCodeList = {
            "0:The report was written.",
            "2:The grade database does not exist, or nothing has been graded for this lab.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay class report --lab raft-election",
            "  assay class report --anonymous --out course.html"
        })
final class ClassReportCommand extends LabCommand {
    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, description = "Report on this lab (default: the whole course).")
    private String labId;

    @Mixin
    private StoreOption store;

    @Option(names = "--anonymous", description = "Show numbers instead of students' names.")
    private boolean isAnonymous;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "class.html",
            description = "The HTML file to write (default: ${DEFAULT-VALUE}).")
    private OutputFile out;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.asPreview().openExisting()) {
            String page = labId != null
                    ? labPage(grades)
                    : CoursePage.html(
                            store.course().flatMap(CourseFile::title).orElse("The course"),
                            store.term(grades),
                            isAnonymous);
            OutputFolder.writeFile(out.path(), page.getBytes(StandardCharsets.UTF_8), Readers.STAFF);
            terminal.say("wrote " + out);
        }
        return ExitCode.HOLDS;
    }

    private String labPage(Gradebook grades) throws IOException {
        Term term = store.termWith(grades, labId);
        List<Mark> all = term.marks(labId);
        List<Attempt> attempts = grades.ledger().attempts(labId);
        String title = attempts.isEmpty() ? labId : attempts.getFirst().score().labTitle()
                + (grades.ledger().labOf(labId).equals(labId) ? "" : " (" + labId + ")");
        List<Attempt> counted = all.stream().flatMap(mark -> mark.attempt().stream()).toList();
        Optional<CodeMatches> matches = SolutionDigests.find(LabPacks.asBuilt(spec), grades.ledger().labOf(labId))
                .map(solutions -> CodeMatches.find(solutions, labId, counted, grades.ledger(), grades.store()));
        return ClassReport.of(title, term, labId, grades.store(), grades.similarity(labId), isAnonymous)
                .html(ComparedAttempts.of(grades.ledger(), labId, all), matches);
    }
}
