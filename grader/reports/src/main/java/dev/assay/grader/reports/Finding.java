package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.SensitiveUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Something that a submission's author should look at, for formats that are lists of such: what the compiler said, what
 * admission refused, tests that failed, and the methods that are not written yet, in this order. Texts are legible.
 *
 * @param level how serious it is
 * @param rule id of what found it: {@code javac}, a rule of admission, or a test
 * @param title what that is about
 * @param text all that there is to say
 * @param hint what helps; part of {@code text} too
 * @param file the source, as the submission's author names it below the source root; empty if there is none to blame
 * @param line counted from 1; 0 if it is not known
 * @param column counted from 1; 0 if it is not known
 */
record Finding(
        Level level, String rule, String title, String text, Optional<String> hint, String file, int line, int column) {

    private static final String COMPILER = "javac";
    private static final String INTAKE = "intake";
    private static final String NOT_STARTED = "stubs";

    enum Level {
        ERROR,
        WARNING
    }

    /** All findings of a scorecard. A stretch goal that is not reached is none. */
    static List<Finding> of(Scorecard card) {
        List<Finding> findings = new ArrayList<>(ofSources(card));
        Failures.of(card).forEach(test -> findings.add(of(test, Failures.place(card, test))));
        NotStarted.of(card).ifPresent(work -> findings.add(of(work)));
        return findings;
    }

    /** The findings that no test's entry shows: the messages of the intake and the compiler, and forbidden uses. */
    static List<Finding> ofSources(Scorecard card) {
        List<Finding> findings = new ArrayList<>();
        card.diagnostics().forEach(one -> findings.add(of(one)));
        findings.addAll(ofRefusals(card));
        return findings;
    }

    /** The text after its file and line, for formats that have no fields for them. */
    String textWithPlace() {
        return file.isEmpty() ? text : Sentences.line(file) + (line > 0 ? ":" + line : "") + ": " + text;
    }

    /** A finding for each forbidden use that a test may have reached, and one warning for all others. */
    static List<Finding> ofRefusals(Scorecard card) {
        List<Finding> findings = new ArrayList<>();
        ForbiddenUses.reached(card).forEach(one -> findings.add(of(one)));
        ForbiddenUses.summary(card, false).ifPresent(text -> findings.add(
                new Finding(Level.WARNING, "unreached", "Forbidden code that did not run", text, Optional.empty(), "", 0, 0)));
        return findings;
    }

    static Finding of(Scorecard.Diagnostic one) {
        boolean isError = one.severity().equals("error");
        return new Finding(
                isError ? Level.ERROR : Level.WARNING,
                one.file().isEmpty() ? INTAKE : COMPILER,
                isError ? "The submission cannot be graded" : "Compiler warning",
                Sentences.lines(one.message()),
                Optional.empty(),
                one.file(),
                Math.max(0, one.line()),
                Math.max(0, one.column()));
    }

    private static Finding of(Scorecard.Refusal one) {
        String instead = "Use " + Sentences.lines(one.instead());
        return new Finding(
                Level.ERROR,
                Sentences.line(one.rule()),
                "Not allowed in a submission",
                Sentences.lines(one.message()) + "\n" + instead,
                Optional.of(instead),
                one.file(),
                Math.max(0, one.line()),
                0);
    }

    static Finding of(SensitiveUse use) {
        return new Finding(
                Level.WARNING, "sensitive-use", SensitiveUse.TITLE, Sentences.line(use.text()), Optional.empty(), use.file(), use.line(), 0);
    }

    private static Finding of(NotStarted work) {
        Scorecard.UnwrittenMethod next = work.next();
        return new Finding(Level.WARNING, NOT_STARTED, NotStarted.TITLE, work.text(), Optional.empty(), next.file(), next.line(), 0);
    }

    private static Finding of(TestScore test, Optional<Failures.Place> place) {
        String points = test.max() == 0 ? "" : " (%s)".formatted(Sentences.points(test.score(), test.max()));
        return new Finding(
                Level.ERROR,
                Sentences.line(test.id()),
                Sentences.line(test.title()) + points,
                Sentences.whole(test),
                test.hint().map(Sentences::lines),
                place.map(Failures.Place::file).orElse(""),
                place.map(Failures.Place::line).orElse(0),
                0);
    }
}
