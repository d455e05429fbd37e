package dev.assay.grader.reports.html;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.Advice;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.PlotTable;
import dev.assay.grader.reports.TerminalCard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A scorecard as a page for people, in one file: light and dark, for a phone, a laptop and paper. The same scorecard
 * gives the same bytes.
 */
public final class HtmlReport {
    private static final HtmlPage PAGE =
            new HtmlPage(StyleSheet.of(StyleSheet.COLOURS, StyleSheet.REPORT, StyleSheet.DIAGRAM));

    private HtmlReport() {}

    /**
     * The bytes of a report.html.
     *
     * @param card the scorecard, as the reader may see it
     * @param sources the submission's sources, for excerpts
     * @param traces recordings of failures, by the ids of their tests; one is shown if its test's score names its file
     */
    public static byte[] bytes(Scorecard card, List<SourceFile> sources, Map<String, TraceFile> traces) {
        return bytes(card, sources, traces, GradeSummary.NONE);
    }

    /** The same with what a course says about the points. */
    public static byte[] bytes(
            Scorecard card, List<SourceFile> sources, Map<String, TraceFile> traces, GradeSummary grade) {
        return PAGE.bytes(
                "%s: %s".formatted(new ReportHeader(card, grade).headlineInWords(), card.lab().title()),
                page(card, sources, traces, grade));
    }

    /**
     * The bytes of a check.html: the failures of public tests with their drawings, and nothing about points.
     *
     * @param card of a submission whose tests have run
     * @param origin how the command that writes the page was run
     */
    public static byte[] ofCheck(
            Scorecard card, List<SourceFile> sources, Map<String, TraceFile> traces, TerminalCard.Style origin,
            List<PlotTable> plots) {
        Tests tests = new Tests(card, Set.of(), new Excerpt(sources), new FailureSections(traces, Optional.of(origin), new Excerpt(sources), card)::of);
        Element main = Element.of("main");
        tests.toMend().ifPresent(main::add);
        StepsSection.of(card).ifPresent(main::add);
        Tests.section("measurements", "Measurements", plots.stream().map(SeriesPlot::of).toList()).ifPresent(main::add);
        tests.notRun().ifPresent(main::add);
        tests.notStarted().ifPresent(main::add);
        tests.passed().ifPresent(main::add);
        new GoalSections(card, new Excerpt(sources)).missedLines().ifPresent(main::add);
        FindingsSection findings = new FindingsSection(card, new Excerpt(sources));
        findings.refusals().ifPresent(main::add);
        findings.unreached(true).ifPresent(main::add);
        return PAGE.bytes(
                "Check: " + card.lab().title(), Element.of("div", "page").add(new ReportHeader(card, GradeSummary.NONE).ofCheck(), main));
    }

    private static Element page(
            Scorecard card, List<SourceFile> sources, Map<String, TraceFile> traces, GradeSummary grade) {
        Excerpt excerpt = new Excerpt(sources);
        ReportHeader masthead = new ReportHeader(card, grade);
        FindingsSection findings = new FindingsSection(card, excerpt);
        Element main = Element.of("main");
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            findings.diagnostics().ifPresent(main::add);
            findings.refusals().ifPresent(main::add);
        } else {
            Tests tests = new Tests(card, grade.corrected(), excerpt, new FailureSections(traces, Optional.empty(), excerpt, card)::of);
            tests.toMend().ifPresent(main::add);
            main.add(masthead.parts());
            // Steps that are all named after parts would only repeat the table of parts.
            List<String> parts = card.parts().stream().map(Scorecard.PartScore::id).toList();
            StepsSection.of(card).filter(_ -> card.steps().stream().anyMatch(step -> !parts.contains(step.id()))).ifPresent(main::add);
            tests.notRun().ifPresent(main::add);
            tests.notStarted().ifPresent(main::add);
            GoalSections goals = new GoalSections(card, excerpt);
            goals.reached().ifPresent(main::add);
            goals.missedLines().ifPresent(main::add);
            findings.refusals().ifPresent(main::add);
            findings.unreached(false).ifPresent(main::add);
            findings.sensitiveUses().ifPresent(main::add);
            findings.diagnostics().ifPresent(main::add);
            main.add(tests.all());
            tests.passedCounts().ifPresent(main::add);
        }
        return Element.of("div", "page").add(masthead.title(), main, colophon(card));
    }

    /** What the grade depends on: with the same four, anybody gets the same page. */
    private static Element colophon(Scorecard card) {
        Element list = Element.of("dl");
        entry(list, "Lab", "%s, version %s".formatted(card.lab().id(), card.lab().version()), card.lab().digest());
        entry(list, "Submission", "%d source files".formatted(card.submission().files().size()),
                card.submission().digest().orElse(""));
        entry(list, "Grader", "Assay " + card.grader().version(), "");
        entry(list, "Java", card.grader().jdk(), "");
        return Element.of("footer")
                .text("p", "quiet",
                        card.lab().canVary() ? Advice.STANDARD_RUNTIME
                                : "The score depends only on the four inputs below. The same inputs always give the same score.")
                .add(list);
    }

    private static void entry(Element list, String name, String value, String digest) {
        Element description = Element.of("dd").text(value);
        if (!digest.isEmpty()) {
            description.text(" ").text("code", "digest", digest);
        }
        list.add(Element.of("dt").text(name), description);
    }
}
