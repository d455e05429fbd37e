package dev.assay.grader.reports.html;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.PartScore;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.reports.Advice;
import dev.assay.grader.reports.FinalGrade;
import dev.assay.grader.reports.GradeSummary;
import dev.assay.grader.reports.Headline;
import dev.assay.grader.reports.StressSummary;
import java.util.List;
import java.util.Locale;

/** The top of the page: which lab, how many points, where to start, and the parts, each with a bar of its tests. */
final class ReportHeader {
    private static final int PERCENT = 100;
    private static final String NOT_GRADED = "not graded";

    private final Scorecard card;
    private final GradeSummary grade;

    ReportHeader(Scorecard card, GradeSummary grade) {
        this.card = card;
        this.grade = grade;
    }

    /** Lab, headline and one or two sentences, with what else there is to say about the points. */
    Element title() {
        Element words = Element.of("div")
                .text("p", "kicker", "Assay report")
                .add(Element.of("h1").text(card.lab().title()))
                .add(Element.of("p", "summary").prose(summary()));
        card.lab().overrides().ifPresent(otherwise -> words.text("p", "summary", "In this course: " + otherwise + "."));
        grade.remarks().forEach(remark -> words.add(Element.of("p", "summary said").remark(remark)));
        if (grade.headline() instanceof FinalGrade shown && shown.rows().size() > 1) {
            Element table = Element.of("table", "grade").with("aria-label", "How your grade was calculated");
            shown.forEachLine((reason, points) -> table.add(Element.of("tr")
                    .add(Element.of("th", "said").with("scope", "row").remark(reason))
                    .text("td", "points", points)));
            words.add(table);
        }
        if (!isAboutTestsOnly() && card.status() == Scorecard.Status.GRADED) {
            words.text("p", "summary", "The parts below make up the %s of %s."
                    .formatted(grade.scoreLabel().toLowerCase(Locale.ROOT), inWords(card.score(), card.max())));
        }
        return Element.of("header", "masthead").add(words).add(headline());
    }

    private boolean isAboutTestsOnly() {
        return grade.headline() instanceof Headline.TestScore;
    }

    private Element headline() {
        Element box = Element.of("p", "score").text("span", "label", label()).text(" ");
        return switch (grade.headline()) {
            case FinalGrade shown -> number(box, shown.points(), shown.max());
            case Headline.NoGrade(String state) -> box.text("strong", "state", state);
            case Headline.TestScore _ -> card.status() == Scorecard.Status.UNGRADABLE
                    ? box.text("strong", "state failed", NOT_GRADED)
                    : number(box, card.score(), card.max());
        };
    }

    private static Element number(Element box, int points, int max) {
        return box.text("strong", "total", Points.words(points))
                .text("span", "of", " / " + Points.words(max))
                .text("span", "heard", " points");
    }

    private String label() {
        return isAboutTestsOnly() ? grade.scoreLabel() : "Final grade";
    }

    /** The headline with its label, for the page's title. */
    String headlineInWords() {
        return label() + " " + switch (grade.headline()) {
            case FinalGrade shown -> inWords(shown.points(), shown.max());
            case Headline.NoGrade(String state) -> "(%s)".formatted(state);
            case Headline.TestScore _ -> card.status() == Scorecard.Status.UNGRADABLE
                    ? "(%s)".formatted(NOT_GRADED)
                    : inWords(card.score(), card.max());
        };
    }

    /** The same for a check, which has no points. */
    Element ofCheck() {
        return Element.of("header", "masthead").add(Element.of("div")
                .text("p", "kicker", "Assay practice run")
                .add(Element.of("h1").text(card.lab().title()))
                .add(Element.of("p", "summary").prose(summary())));
    }

    private static String inWords(int points, int max) {
        return "%s / %s".formatted(Points.words(points), Points.words(max));
    }

    private String summary() {
        if (card.status() == Scorecard.Status.UNGRADABLE) {
            // A course's feedback usually arrives when it is too late for another attempt.
            return (card.refusals().isEmpty()
                            ? "No tests were run."
                            : "The code compiles, but it uses something that is not allowed, so no tests were run.")
                    + (isAboutTestsOnly() ? " Fix the problems below and try again." : " The problems are listed below.");
        }
        List<TestScore> run = card.tests().stream()
                .filter(test -> test.status() != TestStatus.UNGRADED && !test.isStretchGoal())
                .toList();
        long passed = run.stream().filter(test -> test.status() == TestStatus.PASSED).count();
        if (run.isEmpty()) {
            return Advice.NO_TESTS;
        }
        if (passed == run.size() && (passed != 1 || card.isSelection())) {
            return Advice.allPassed(card, run.size());
        }
        String sentence = StressSummary.sentence(card).orElse("%d of %d tests passed.".formatted(passed, run.size()));
        return Advice.of(card).map(advice -> sentence + " " + advice).orElse(sentence);
    }

    /** The parts that are worth points. */
    Element parts() {
        Element list = Element.of("ul", "parts");
        card.parts().stream().filter(part -> part.max() > 0).forEach(part -> list.add(part(part)));
        return Element.of("section")
                .with("aria-labelledby", "by_part")
                .add(Element.of("h2").with("id", "by_part").text("Score by part"))
                .add(list);
    }

    private Element part(PartScore part) {
        List<TestScore> tests = card.tests().stream()
                .filter(test -> test.part().equals(part.id()))
                .toList();
        long passed = tests.stream().filter(test -> test.status() == TestStatus.PASSED).count();
        return Element.of("li", "part")
                .add(Element.of("a", "name")
                        .with("href", "#" + Anchor.ofPart(part.id()))
                        .text("span", "id", part.id())
                        .text(" " + part.title()))
                .add(Element.of("span", "points")
                        .text("strong", part.score() == part.max() ? "whole" : "less", Points.words(part.score()))
                        .text(" / " + Points.words(part.max()))
                        .text("span", "heard", " points, %d of %d tests passed".formatted(passed, tests.size())))
                .add(bar(part, tests));
    }

    /** A segment a test, as wide as its points: filled if they were won, hollow if not. */
    private Element bar(PartScore part, List<TestScore> tests) {
        Element bar = Element.of("svg", "bar").with("aria-hidden", "true").with("width", "100%").with("height", "12");
        long before = 0;
        for (TestScore test : tests) {
            if (test.max() > 0) {
                bar.add(Element.of("rect", Status.of(test, grade.corrected()).style())
                        .with("x", percent(before, part.max()))
                        .with("y", "1")
                        .with("width", percent(test.max(), part.max()))
                        .with("height", "10")
                        .add(Element.of("title").text("%s %s: %s".formatted(
                                test.id(), test.title(), Status.of(test, grade.corrected()).word()))));
                before += test.max();
            }
        }
        return bar;
    }

    /** Two decimals, rounded down, whatever the locale. */
    private static String percent(long share, long whole) {
        long hundredths = share * PERCENT * PERCENT / whole;
        return "%d.%02d%%".formatted(hundredths / PERCENT, hundredths % PERCENT);
    }
}
