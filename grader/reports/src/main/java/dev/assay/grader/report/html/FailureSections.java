package dev.assay.grader.report.html;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.score.Scorecard.TestScore;
import dev.assay.grader.trace.TraceFile;
import java.util.Map;
import java.util.Optional;

/**
 * Tells how failures came about, as long as there is room: the first is open, and from where the page would become too
 * large to be sent around, only the file is named.
 */
final class FailureSections {
    /** Of the 300 KB that a report may have. */
    private static final int MOST_CHARS = 200_000;

    private final Map<String, TraceFile> traces;
    private final String folder;
    private final Excerpt excerpt;
    private int chars;

    /** @param folder precedes a trace's path in commands: empty, or ending with a slash */
    FailureSections(Map<String, TraceFile> traces, String folder, Excerpt excerpt) {
        this.excerpt = excerpt;
        this.traces = traces;
        this.folder = folder;
    }

    /** The story of a test's failure, if there is one and its score names it. To be asked in the order of the page. */
    Optional<Element> of(TestScore test) {
        return test.trace().flatMap(
                file -> Optional.ofNullable(traces.get(test.id())).map(trace -> told(test, folder + file, trace)));
    }

    private Element told(TestScore test, String file, TraceFile trace) {
        String command = trace.run().replay().isPresent() ? file : "";
        Element story;
        try {
            story = new FailureSection(test.id(), trace.run(), excerpt).told(chars == 0, command);
        } catch (RuntimeException e) {
            return Element.of("p", "quiet")
                    .text("The diagram is missing because of an error in Assay (%s). The trace is in ".formatted(e))
                    .text("code", "", file).text(".");
        }
        if (!command.isEmpty() && !trace.test().isHidden() && !test.id().startsWith(ExaminationOrder.OWN_PREFIX)) {
            story.add(Element.of("p", "again")
                    .text("Step through it in the browser and try other schedules: ")
                    .text("code", "", "./assay explore " + file));
        }
        int length = story.toString().length();
        if (chars + length > MOST_CHARS) {
            return Element.of("p", "quiet")
                    .text("The trace does not fit in this report. It is in ").text("code", "", file).text(".");
        }
        chars += length;
        return story;
    }
}
