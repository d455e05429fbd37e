package dev.assay.grader.reports;

import static dev.assay.grader.reports.TerminalPage.INDENT;
import static dev.assay.grader.reports.TerminalPage.LABEL;
import static dev.assay.grader.reports.TerminalPage.safe;

import dev.assay.exam.protocol.Finished;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.trace.TraceFile;
import dev.assay.grader.reports.TerminalPage.Colour;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes failed tests to a terminal, in full or on one line, and the output of single tests. */
final class TerminalFailure {
    private static final int MAX_LINES_OF_ONLY_TEST = 60;
    private static final int MAX_OUTPUT_LINE_CHARS = 1_200;
    private static final int OUTPUT_END_CHARS = 200;

    private final Scorecard card;
    private final TerminalPage page;
    private final TerminalCard.Style style;
    private final Map<String, TraceFile> traces;
    private final Optional<TerminalCard.Detail> ofCheck;

    /** @param ofCheck empty for a grade, which has no {@code --all} */
    TerminalFailure(
            Scorecard card, TerminalPage page, Map<String, TraceFile> traces, Optional<TerminalCard.Detail> ofCheck) {
        this.traces = traces;
        this.ofCheck = ofCheck;
        this.card = card;
        this.page = page;
        this.style = page.style();
    }

    /**
     * Explains each cause once. In a lab without steps, every failed test keeps its own entry and commands, and only
     * its message refers to the earlier failure.
     */
    void all() {
        for (List<TestScore> sameCause : Failures.byCause(card)) {
            TestScore first = sameCause.getFirst();
            if (!card.steps().isEmpty()) {
                inFull(sameCause);
                continue;
            }
            inFull(List.of(first));
            for (TestScore test : sameCause.subList(1, sameCause.size())) {
                heading(test);
                details(test, Optional.of("Same failure as " + first.id() + "."), /* hint= */ Optional.empty());
            }
        }
    }

    /** Explains the first of several failures with one cause, and lists the others. Their hints are about other bugs. */
    void inFull(List<TestScore> sameCause) {
        TestScore first = sameCause.getFirst();
        heading(first);
        details(first, first.message().map(Finished::withoutCalls), first.hint());
        calls(first);
        for (TestScore test : sameCause.subList(1, sameCause.size())) {
            oneLine(test, "same failure as " + safe(first.id()));
        }
    }

    /** What the screen of {@code check --watch} leaves out. The hint comes last, so that it stays in view. */
    void leads(TestScore test) {
        heading(test);
        calls(test);
        page.indented("hint", test.hint().orElse("This test has no hint."), Colour.YELLOW);
    }

    private void calls(TestScore test) {
        int maxCallLines = ofCheck.equals(Optional.of(TerminalCard.Detail.EVERYTHING))
                ? Integer.MAX_VALUE
                : Sentences.MAX_CALL_LINES;
        String more = ofCheck.isPresent() ? style.keysOr("a for more", "--all shows more") : "shortened";
        block("calls", Sentences.calls(test, textWidth(), maxCallLines, more));
    }

    /** The test's title, cut to leave room for a note and the points. */
    void oneLine(TestScore test, String note) {
        String end = (safe(note) + "  " + worth(test)).strip();
        int room = page.width() - 2;
        end = Cells.cut(end, room * 2 / 3, page.ellipsis());
        String head = Cells.cut(name(test), room - 2 - Cells.width(end), page.ellipsis());
        page.line(mark(test) + " "
                + (end.isEmpty() ? head : Cells.padEnd(head, room - Cells.width(end)) + page.paint(Colour.DIM, end)));
    }

    private void heading(TestScore test) {
        page.line("");
        title(test);
    }

    void title(TestScore test) {
        String worth = worth(test);
        List<String> heading = Cells.wrap(name(test), page.width() - 3 - Cells.width(worth));
        String cut = heading.getFirst();
        String gap = worth.isEmpty() ? "" : " ".repeat(page.width() - 2 - Cells.width(cut) - Cells.width(worth));
        page.line(mark(test) + " " + page.paint(Colour.BOLD, cut) + gap + page.paint(Colour.DIM, worth));
        heading.stream().skip(1).forEach(rest -> page.line("  " + page.paint(Colour.BOLD, rest)));
    }

    private void details(TestScore test, Optional<String> message, Optional<String> hint) {
        if (message.isEmpty()) {
            page.indented("", Sentences.NO_MORE, Colour.DIM);
        }
        message.ifPresent(text -> page.indented("why", text, Colour.RED));
        place(test, message.orElse(""));
        if (test.schedule().orElse(0) > 0 && !StressSummary.isStress(test)) {
            int number = test.schedule().getAsInt() + 1;
            page.indented(
                    "when", "schedule %d of %d was the first to fail".formatted(number, test.schedules()), Colour.DIM);
        }
        hint.ifPresent(text -> page.indented("hint", text, Colour.YELLOW));
        if (traces.containsKey(test.id())) {
            failingStep(test);
        } else if (test.status() == TestStatus.SPENT && StressSummary.isStress(test)) {
            page.indented(
                    "trace", "There is no trace, because a run that exceeds a budget is not recorded.", Colour.DIM);
        } else if (StressSummary.isStress(test)
                && message.filter(Finished::explainsMissingTrace).isEmpty()) {
            page.indented("trace", "There is no trace, because this test recorded no simulated steps.", Colour.DIM);
        }
        output(test);
        // Students cannot rerun a hidden test. A stress failure without a trace is repeated by its search.
        if (style.hasMenu() && WatchScreen.replayable(card, traces).equals(Optional.of(test))) {
            command("rerun", "type r");
        } else if (test.trace().isPresent()) {
            String trace = test.trace().get();
            command(
                    test.isHidden() ? "steps" : "rerun",
                    test.isHidden() ? style.stepsOf(trace) : style.replayOf(trace));
        } else if (!test.isHidden() && !test.part().equals(Guidance.STRESS.id())) {
            command("rerun", style.keysOr("c", style.checkOf(test.id())));
        }
    }

    /** The student's line unless the message has it, and a stub or later code that the test ran through. */
    void place(TestScore test, String message) {
        Failures.placeBesides(message, test).ifPresent(place -> page.indented("at", place, Colour.CYAN));
        Failures.todo(test).ifPresent(todo -> page.indented("todo", todo, Colour.YELLOW));
        LaterCodeText.of(test).ifPresent(note -> page.indented("note", note, Colour.YELLOW));
    }

    /** Writes nothing if the test has no trace, or if its rule names no step. */
    void failingStep(TestScore test) {
        if (traces.containsKey(test.id())) {
            block("trace", TraceText.failingStep(traces.get(test.id()).run(), style, textWidth()));
        }
    }

    private void block(String label, List<String> lines) {
        if (!lines.isEmpty()) {
            page.indented(label, String.join("\n", lines), Colour.CYAN);
        }
    }

    private int textWidth() {
        return page.width() - INDENT - LABEL;
    }

    /** Shows what {@code check --test} asks for although there is no failure to explain. */
    void withoutFailure() {
        for (TestScore goal : Failures.reachedGoals(card)) {
            heading(goal);
            page.indented("", goal.message().orElseThrow(), Colour.DIM);
        }
        for (TestScore test : card.tests()) {
            boolean hasStopped = test.notStarted() && test.stub().isPresent();
            if (test.isShownPass()
                    || (hasStopped && isOnlyTest() && !test.output().isEmpty())) {
                heading(test);
                output(test);
                test.trace().ifPresent(trace -> command("trace", style.replayOf(trace) + " --all-steps"));
            }
        }
    }

    /** The bar keeps printed text apart from Assay's own. Lines are not wrapped, so tables stay aligned. */
    private void output(TestScore test) {
        if (test.output().isEmpty()) {
            return;
        }
        List<String> lines = isOnlyTest()
                ? OutputText.last(test.output(), MAX_LINES_OF_ONLY_TEST, Integer.MAX_VALUE)
                : OutputText.brief(test.output());
        page.line(" ".repeat(INDENT) + page.paint(Colour.CYAN, "output"));
        String bar = " ".repeat(INDENT + LABEL - 2) + page.paint(Colour.DIM, style.isPlain() ? "|" : "│");
        for (String line : lines) {
            page.line(line.isEmpty() ? bar : bar + " " + shortened(line));
        }
    }

    /** A line that would fill the screen keeps only its ends. The page and a replay have all of it. */
    private static String shortened(String line) {
        int length = line.codePointCount(0, line.length());
        if (length <= MAX_OUTPUT_LINE_CHARS) {
            return line;
        }
        return "%s ... (%d characters cut) ... %s"
                .formatted(
                        line.substring(0, line.offsetByCodePoints(0, OUTPUT_END_CHARS)),
                        length - 2 * OUTPUT_END_CHARS,
                        line.substring(line.offsetByCodePoints(line.length(), -OUTPUT_END_CHARS)));
    }

    private boolean isOnlyTest() {
        return card.tests().size() == 1;
    }

    /** A command is never wrapped, so that it can be copied. */
    private void command(String label, String command) {
        page.line(" ".repeat(INDENT) + page.paint(Colour.CYAN, Cells.padEnd(label, LABEL)) + safe(command));
    }

    private String mark(TestScore test) {
        if (test.status() == TestStatus.PASSED) {
            return page.paint(Colour.GREEN, style.isPlain() ? "+" : "✓");
        }
        return page.paint(Colour.RED, style.isPlain() ? "x" : "✗");
    }

    private static String name(TestScore test) {
        return safe(test.id()) + "  " + safe(test.title());
    }

    private static String worth(TestScore test) {
        return test.max() == 0 ? "" : (test.isHidden() ? "hidden  " : "") + Sentences.points(test.score(), test.max());
    }
}
