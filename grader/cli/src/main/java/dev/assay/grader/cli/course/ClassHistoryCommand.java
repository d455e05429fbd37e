package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.decide.HistoryText;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.store.History;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code assay class history}: everything that was done to a store. */
@Command(
        name = "history",
        description = {
            "List all grading runs and manual changes.",
            "Entries are listed oldest first, with the user account that made each, and its reason. Disputes, marks from the browser"
                    + " and regrade requests with their answers are listed too."
                    + " `assay class undo` and `assay class withdraw --run`"
                    + " take the numbers shown here."
        },
        footer = {"  assay class history"})
final class ClassHistoryCommand extends LabCommand {
    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.asStored().openExisting()) {
            ZoneId zone = store.zone(grades).orElse(ZoneOffset.UTC);
            lines(grades).stream()
                    .sorted(Comparator.comparing(line -> line.time().orElse(Instant.MIN)))
                    .forEach(line -> terminal.out()
                            .println("%-25s %s"
                                    .formatted(
                                            line.time()
                                                    .map(time -> ClassStatusCommand.time(
                                                            time.truncatedTo(ChronoUnit.SECONDS), zone))
                                                    .orElse("-"),
                                            PrintableText.line(line.text() + line.author(), Integer.MAX_VALUE))));
        }
        return ExitCode.HOLDS;
    }

    private record Line(Optional<Instant> time, String author, String text) {}

    /** Versions before 0.12.0 recorded no author. */
    private static String author(NavigableMap<Long, String> authors, long number) {
        return Optional.ofNullable(authors.floorEntry(number))
                .map(entry -> " [by %s]".formatted(entry.getValue()))
                .orElse("");
    }

    private static List<Line> lines(Gradebook grades) {
        List<Line> lines = new ArrayList<>();
        NavigableMap<Long, String> ofRuns = grades.history().authors(History.Log.RUN);
        NavigableMap<Long, String> ofRevisions = grades.history().authors(History.Log.REVISION);
        NavigableMap<Long, String> ofActions = grades.history().authors(History.Log.ACTION);
        Set<Long> withdrawn = Entry.withdrawnRuns(grades.history().entries());
        for (Run run : grades.store().readings().runs()) {
            String state =
                    withdrawn.contains(run.number()) ? " [withdrawn]" : run.isFinished() ? "" : " [not finished]";
            String author = run.revision() > 0 ? author(ofRevisions, run.revision()) : author(ofRuns, run.number());
            lines.add(new Line(run.startedAt(), author, HistoryText.describe(run) + state));
        }
        List<Entry> actions = grades.history().entries();
        Set<Long> inForce = Entry.inForce(actions).stream().map(Entry::number).collect(Collectors.toSet());
        for (Entry action : actions) {
            lines.add(new Line(
                    Optional.of(action.time()),
                    author(ofActions, action.number()),
                    action.label() + ": " + HistoryText.describe(action, inForce.contains(action.number()))));
        }
        for (ServerUpload upload : grades.store().uploads().byStaff()) {
            ServerUpload.ByStaff staff = upload.byStaff().orElseThrow();
            lines.add(new Line(
                    Optional.of(staff.storedAt()), " [by %s]".formatted(staff.who()), HistoryText.describe(upload)));
        }
        // The other revisions are listed with their runs.
        grades.store().readings().revisions().stream()
                .skip(1)
                .filter(one -> one.role() == Source.Role.COURSE || one.role() == Source.Role.RUBRIC)
                .forEach(one -> lines.add(new Line(
                        Optional.of(one.recordedAt()),
                        author(ofRevisions, one.number()),
                        one.labId().isEmpty()
                                ? "the course file changed"
                                : "the rubric of %s changed".formatted(one.labId()))));
        return lines;
    }
}
