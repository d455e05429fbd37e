package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.course.write.TestTable;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.io.UnpackedNames;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.report.html.HtmlReport;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code that markers read: the sources and the staff report of each attempt that counts, even if it is withheld. */
public final class MarkerFolders {
    /** The table that gives each student's folder. */
    public static final String INDEX = "students.csv";

    /** Members of a group share a folder only if the same sources count for them. */
    private record Work(String owner, boolean isGroup, String sources) {}

    private MarkerFolders() {}

    /** A folder for each student or group with an attempt that counts, and the {@link #INDEX}. */
    public static Bundle of(ClassStore store, Ledger ledger, Term term, String labId) {
        Bundle files = new Bundle();
        FolderNames names = new FolderNames();
        String index = names.of(INDEX);
        Map<Work, String> folders = new HashMap<>();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("student", "name", "group", "folder", "status")));
        for (Mark mark : term.marks(labId)) {
            Student student = mark.student();
            Optional<String> group = ledger.classList().withId(student.id()).flatMap(one -> ledger.group(labId, one));
            String folder = "";
            if (mark.attempt().isPresent()) {
                Attempt attempt = mark.attempt().get();
                Work work = new Work(
                        group.orElse(student.id()),
                        group.isPresent(),
                        attempt.graded().digest());
                if (!folders.containsKey(work)) {
                    folders.put(work, names.of(work.owner()));
                    add(files, folders.get(work), attempt, mark.lab().testPoints(), store);
                }
                folder = folders.get(work);
            }
            rows.add(List.of(student.id(), student.name(), group.orElse(""), folder, TestTable.status(mark, term)));
        }
        return files.add(index, CsvText.forSpreadsheet(rows));
    }

    private static void add(Bundle files, String folder, Attempt attempt, int testPoints, ClassStore store) {
        List<SourceFile> sources = store.submission(attempt.graded().digest())
                .map(SubmittedSources::files)
                .orElse(List.of());
        Set<String> taken = new HashSet<>();
        for (SourceFile file : sources) {
            String path = Stream.of(file.path().split("/", -1))
                    .map(name -> UnpackedNames.isLegal(name) ? name : new FolderNames().of(name))
                    .collect(Collectors.joining("/"));
            // Names that differ only in case would overwrite each other on Windows and macOS.
            while (!taken.add(path.toLowerCase(Locale.ROOT))) {
                path = "_" + path;
            }
            files.add(folder + "/sources/" + path, file.text());
        }
        List<String> remarks = new ArrayList<>(List.of("For staff only: this report reveals hidden tests."));
        remarks.addAll(GradedFiles.sentences(attempt, store));
        if (attempt.repair().isPresent()) {
            remarks.add("These results are for the repaired code. repair.diff shows what was changed.");
            files.add(folder + "/repair.diff", GradedFiles.diff(attempt, store));
        }
        Scorecard card = ScoreJson.read(store.scoreJson(attempt.grade()));
        Scorecard scaled = card.asAssignment(card.lab().title(), testPoints > 0 ? testPoints : card.max());
        Map<String, TraceFile> traces = store.recordings().of(attempt.grade().key());
        card.tests().stream()
                .filter(test -> traces.containsKey(test.id()))
                .forEach(test -> test.trace()
                        .ifPresent(path -> files.add(folder + "/" + path, TraceJson.bytes(traces.get(test.id())))));
        files.add(folder + "/report.html", HtmlReport.bytes(scaled, sources, traces, remarks, Optional.empty()));
    }
}
