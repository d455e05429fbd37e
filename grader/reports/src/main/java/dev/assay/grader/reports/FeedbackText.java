package dev.assay.grader.reports;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a student reads first: the points, what to fix first, and every test that lost points. It is plain text, for a
 * comment on a learning platform or an email.
 */
public final class FeedbackText {
    private static final int WIDTH = 100;
    private static final int MOST_FINDINGS = 3;
    private static final String INDENT = "    ";
    /** Where {@code assay check} puts what it writes. */
    private static final String CHECKED = "assay-out/";

    private final Scorecard card;
    private final Set<String> corrected;
    private final StringBuilder text = new StringBuilder();

    private FeedbackText(Scorecard card, Set<String> corrected) {
        this.card = card;
        this.corrected = corrected;
    }

    /**
     * Writes it.
     *
     * @param card the scorecard as the student may see it; recordings that it names lie beside the text
     * @param page what the file with the whole report is called
     */
    public static String of(Scorecard card, GradeSummary grade, String page) {
        return render(card, grade, Optional.of(page));
    }

    /** Like {@link #of}, for a student who receives neither the report nor traces. */
    public static String withoutAttachments(Scorecard card, GradeSummary grade) {
        List<TestScore> tests = card.tests().stream().map(test -> test.isHidden() ? test.withoutTrace() : test).toList();
        return render(card.withTests(tests), grade, Optional.empty());
    }

    /** Cuts a scorecard's text to a limit. A text that is cut starts with the failed tests, so that details go first. */
    public static String shortened(String text, Scorecard card, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        String titles = Failures.withLostPoints(card).stream().map(Sentences::heading).collect(Collectors.joining("\n"));
        return Sentences.cut("This feedback is too long, so its end is cut off. These tests did not pass:\n" + titles + "\n\n" + text, maxChars);
    }

    private static String render(Scorecard card, GradeSummary grade, Optional<String> page) {
        FeedbackText feedback = new FeedbackText(card, grade.corrected());
        feedback.text.append(ofGrade(Sentences.line(card.lab().title()), grade));
        boolean repeatsGrade = grade.headline() instanceof FinalGrade shown
                && grade.remarks().isEmpty()
                && shown.points() == card.score()
                && shown.max() == card.max();
        boolean hasScore = card.status() == Scorecard.Status.GRADED;
        if (!repeatsGrade && (hasScore || grade.headline() instanceof Headline.TestScore)) {
            feedback.line("");
            feedback.paragraph(grade.scoreLabel() + ": " + Sentences.total(card));
        }
        feedback.write(page);
        return feedback.text.toString();
    }

    /** Only the final grade with its explanation. */
    public static String ofGrade(String title, GradeSummary grade) {
        List<String> lines = new ArrayList<>();
        lines.add(title + switch (grade.headline()) {
            case FinalGrade shown -> ": " + Sentences.points(shown.points(), shown.max());
            case Headline.NoGrade(String state) -> ": " + state;
            case Headline.TestScore _ -> "";
        });
        grade.remarks().forEach(remark -> lines.addAll(Cells.wrap(PrintableText.prose(remark), WIDTH)));
        if (grade.headline() instanceof FinalGrade shown) {
            shown.forEachLine((reason, points) -> lines.add(
                    "%8s  %s".formatted(points, PrintableText.prose(reason).replace("\n", "\n" + " ".repeat(10)))));
        }
        return String.join("\n", lines) + "\n";
    }

    private String heading(TestScore test) {
        return Sentences.heading(test) + (corrected.contains(test.id()) ? ", corrected by course staff" : "");
    }

    private void write(Optional<String> page) {
        if (card.status() == Scorecard.Status.GRADED) {
            paragraph(Sentences.passed(card) + Advice.aboutPoints(card).map(" "::concat).orElse(""));
        }
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            ungradable(page);
            return;
        }
        List<TestScore> failed = Failures.of(card);
        Advice.start(card).ifPresent(first -> first(first, failed));
        others();
        ForbiddenUses.classesForStudent(card).ifPresent(classes -> {
            line("");
            paragraph(classes);
        });
        NotStarted.of(card).ifPresent(work -> {
            line("");
            paragraph(NotStarted.TITLE + ". " + work.summary());
            work.lines().forEach(this::indented);
            if (Advice.start(card).isEmpty()) {
                paragraph(work.advice());
            }
        });
        page.ifPresent(name -> {
            line("");
            paragraph("Open " + name + " in a browser for the full report.");
        });
    }

    private void ungradable(Optional<String> page) {
        List<Finding> errors =
                Finding.of(card).stream().filter(one -> one.level() == Finding.Level.ERROR).toList();
        line("");
        paragraph("No tests were run, so the test score is 0. Fix this first:");
        for (Finding one : errors.subList(0, Math.min(errors.size(), MOST_FINDINGS))) {
            String place = one.file().isEmpty()
                    ? ""
                    : Sentences.line(one.file()) + (one.line() > 0 ? ":" + one.line() : "") + ": ";
            indented(place + one.text());
        }
        if (errors.size() > MOST_FINDINGS) {
            indented("and %d more".formatted(errors.size() - MOST_FINDINGS));
        }
        if (Advice.hasAssayProject(card)) {
            line("");
            paragraph("To check that your project can be graded, run this in its folder:");
            indented("./assay check");
        }
        page.ifPresent(name -> {
            line("");
            paragraph("Open " + name + " in a browser for the full report.");
        });
    }

    private void first(TestScore first, List<TestScore> failed) {
        line("");
        line((Advice.hasFullScore(card) ? "For practice, fix " : "Start with ") + heading(first));
        reason(first).forEach(this::indented);
        line("");
        if (!Advice.hasAssayProject(card)) {
            paragraph(first.isHidden() ? Advice.forHidden(card, first) : "This test is public, so you can run it yourself.");
        } else if (!first.isHidden()) {
            paragraph("To reproduce the failure of %s%s, run this in your project folder:".formatted(
                    Sentences.line(first.id()), first.trace().isPresent() ? " and print its trace" : ""));
            indented("./assay check");
            first.trace().ifPresent(trace -> steps(CHECKED + trace));
        } else {
            paragraph(Advice.forHidden(card, first));
            failed.stream().flatMap(test -> test.trace().stream()).findFirst().ifPresent(trace -> {
                paragraph("A trace of a hidden failure is included with this feedback. Copy it to the same path in"
                        + " your project folder, then print its steps with:");
                steps(trace);
            });
        }
    }

    /** Lists the remaining tests that failed or lost points. Tests with the same reason share it. */
    private void others() {
        List<TestScore> rest = new ArrayList<>(Failures.withLostPoints(card));
        Advice.start(card).ifPresent(rest::remove);
        if (!rest.isEmpty()) {
            line("");
            line(Advice.start(card).isPresent() ? "Other tests that did not pass:" : "Tests that did not pass:");
        }
        rest.stream().collect(Collectors.groupingBy(FeedbackText::reason, LinkedHashMap::new, Collectors.toList()))
                .forEach((reason, tests) -> {
                    line("");
                    tests.forEach(test -> line(heading(test)));
                    reason.forEach(this::indented);
                });
    }

    private static List<String> reason(TestScore test) {
        List<String> lines = new ArrayList<>(List.of(Sentences.verdict(test)));
        if (!test.notStarted()) {
            Failures.placeBesides(test.message().orElse(""), test).ifPresent(place -> lines.add("at " + Sentences.line(place)));
            Failures.todo(test).ifPresent(lines::add);
            test.hint().ifPresent(hint -> lines.add("Hint: " + Sentences.lines(hint)));
        }
        return lines;
    }

    private void steps(String trace) {
        line(INDENT + "./assay replay %s --steps".formatted(Sentences.line(trace)));
    }

    private void line(String line) {
        text.append(line.stripTrailing()).append('\n');
    }

    private void paragraph(String words) {
        Cells.wrap(words, WIDTH).forEach(this::line);
    }

    private void indented(String words) {
        Cells.wrap(words, WIDTH - INDENT.length()).forEach(one -> line(INDENT + one));
    }
}
