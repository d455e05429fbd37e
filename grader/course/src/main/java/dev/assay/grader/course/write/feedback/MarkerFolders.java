package dev.assay.grader.course.write.feedback;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.course.write.TestTable;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.input.trace.TraceJson;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.html.HtmlReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The code that markers read: the sources and the staff report of each attempt that counts, even if it is withheld.
 *
 * @param marks by the name of their folder
 */
public record MarkerFolders(Bundle files, Map<String, Mark> marks) {
    /** The table that gives each student's folder. */
    public static final String INDEX = "students.csv";

    private static final String RUBRIC = "rubric.csv";

    /** Members of a group share a folder only if the same sources count for them. */
    private record Work(String owner, boolean isGroup, String sources) {}

    /** A folder for each student or group with work to mark, the {@link #INDEX}, and a blank rubric. */
    public static MarkerFolders of(ClassStore store, Ledger ledger, Term term, String labId) {
        Bundle files = new Bundle(Readers.STAFF);
        FolderNames names = new FolderNames();
        String index = names.of(INDEX);
        List<String> items = term.settings(labId).items().stream()
                .filter(item -> item.kind() != RubricItem.Kind.IGNORED)
                .map(RubricItem::name)
                .toList();
        List<List<String>> sheet = new ArrayList<>(List.of(row("student", "name", items)));
        Optional<String> rubric = items.isEmpty() ? Optional.empty() : Optional.of(names.of(RUBRIC));
        Map<String, Mark> marks = new TreeMap<>();
        Map<Work, String> folders = new HashMap<>();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("student", "name", "group", "folder", "status")));
        for (Mark mark : term.marks(labId)) {
            Student student = mark.student();
            Optional<String> group = ledger.classList().withId(student.id()).flatMap(one -> ledger.group(labId, one));
            String folder = "";
            Optional<Attempt> attempt = mark.attempt();
            // The first push is the template. A design answer may follow long before any code.
            boolean hasAnswer = ledger.counted(labId, student.id()).stream().anyMatch(Attempt::isDesignAlone);
            if (attempt.isPresent() || hasAnswer || term.pushes(mark).size() > 1) {
                String sources = attempt.map(one -> one.graded().digest()).orElse("");
                Work work = new Work(group.orElse(student.id()), group.isPresent(), sources);
                if (!folders.containsKey(work)) {
                    String name = names.of(work.owner());
                    folders.put(work, name);
                    attempt.ifPresent(one -> add(files, name, one, mark.lab().testPoints(), store));
                    marks.put(name, mark);
                }
                folder = folders.get(work);
                sheet.add(row(student.id(), student.name(), Collections.nCopies(items.size(), "")));
            }
            rows.add(List.of(student.id(), student.name(), group.orElse(""), folder, TestTable.status(mark, term)));
        }
        rubric.ifPresent(name -> files.add(name, CsvText.forSpreadsheet(sheet)));
        return new MarkerFolders(files.add(index, CsvText.forSpreadsheet(rows)), marks);
    }

    private static List<String> row(String student, String name, List<String> cells) {
        return Stream.concat(Stream.of(student, name), cells.stream()).toList();
    }

    private static void add(Bundle files, String folder, Attempt attempt, int testPoints, ClassStore store) {
        List<SourceFile> sources = store.submission(attempt.graded().digest())
                .map(SubmittedSources::files)
                .orElse(List.of());
        SafePaths paths = new SafePaths();
        sources.forEach(file -> files.add(folder + "/sources/" + paths.of(file.path()), file.text()));
        if (!attempt.graded().wasRead()) {
            new TreeMap<>(store.leftOutFiles().of(attempt))
                    .forEach((path, bytes) -> files.add(folder + "/sources/" + paths.of(path), bytes));
        }
        List<String> remarks = new ArrayList<>();
        if (attempt.repair().isPresent()) {
            remarks.add("These results are for the repaired code. repair.diff shows what was changed.");
            files.add(
                    folder + "/repair.diff",
                    GradedFiles.diff(attempt.digest(), attempt.graded().digest(), store));
        }
        Scorecard card = ScoreJson.read(store.scoreJson(attempt.grade()));
        Map<String, TraceFile> traces = store.recordings().of(attempt.grade().key());
        card.tests().stream()
                .filter(test -> traces.containsKey(test.id()))
                .forEach(test -> test.trace()
                        .ifPresent(path -> files.add(folder + "/" + path, TraceJson.bytes(traces.get(test.id())))));
        files.add(folder + "/report.html", report(attempt, testPoints, remarks, store));
    }

    /**
     * The staff report on an attempt, with further remarks.
     *
     * @param testPoints what a full score is worth, in hundredths of a point; 0 if the tests do not count
     */
    public static byte[] report(Attempt attempt, int testPoints, List<String> further, ClassStore store) {
        List<String> remarks = new ArrayList<>(List.of("For staff only: this report reveals hidden tests."));
        remarks.addAll(GradedFiles.sentences(attempt, store));
        remarks.addAll(further);
        Scorecard card = ScoreJson.read(store.scoreJson(attempt.grade()));
        return HtmlReport.bytes(
                card.asAssignment(card.lab().title(), testPoints > 0 ? testPoints : card.max()),
                store.submission(attempt.graded().digest())
                        .map(SubmittedSources::files)
                        .orElse(List.of()),
                store.recordings().of(attempt.grade().key()),
                GradeSummary.ofTests(remarks));
    }
}
