package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.TraceFiles;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.report.Failures;
import dev.assay.grader.report.TerminalCard;
import dev.assay.grader.report.html.HtmlReport;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.StepProgress;
import dev.assay.grader.trace.TraceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What {@code check} and {@code stress} leave behind: the traces of failures, and a page that draws them. A file that
 * cannot be written is reported and does not change the result.
 *
 * @param shown the folder as the user wrote it
 * @param name the page's file name
 */
record FailurePage(Terminal terminal, OutputFolder folder, Path shown, String name) {
    /** Replaces what an earlier run of the same tests has left. */
    void write(
            Scorecard card, List<SourceFile> sources, SortedMap<String, TraceFile> traces, TerminalCard.Style origin) {
        List<String> ids = card.tests().stream().map(Scorecard.TestScore::id).toList();
        // A test that needs unwritten code has a trace too, but no failure to read.
        boolean hasDiagram = card.tests().stream()
                .filter(test -> traces.containsKey(test.id()) && !test.notStarted())
                .anyMatch(test -> card.stepOf(test)
                        .filter(step -> step.state() == StepProgress.State.WAITING)
                        .isEmpty());
        SortedMap<String, IOException> stuck = TraceFiles.renew(folder, ids, traces);
        try {
            if (hasDiagram || !Failures.of(card).isEmpty()) {
                folder.write(name, HtmlReport.ofCheck(card, sources, traces, origin));
            } else {
                folder.forget(name);
            }
            if (hasDiagram) {
                terminal.say("open %s to see a diagram of each failure".formatted(shown.resolve(name)));
            }
        } catch (IOException e) {
            stuck.put(name, e);
        }
        warn(stuck);
    }

    /** Deletes the page, and the traces of these tests. */
    void clear(List<String> testIds) {
        SortedMap<String, IOException> stuck = TraceFiles.renew(folder, testIds, new TreeMap<>());
        try {
            folder.forget(name);
        } catch (IOException e) {
            stuck.put(name, e);
        }
        warn(stuck);
    }

    private void warn(SortedMap<String, IOException> stuck) {
        if (!stuck.isEmpty()) {
            terminal.say(("could not replace %s in %s, so it still shows an earlier run; close any program that has"
                            + " it open (%s)")
                    .formatted(
                            String.join(", ", stuck.keySet()),
                            shown,
                            stuck.firstEntry().getValue().getMessage()));
        }
    }
}
