package dev.assay.grader.reports.html;

import dev.assay.exam.protocol.Finished;
import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.PartScore;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.core.score.Scorecard.TestStatus;
import dev.assay.grader.input.trace.TraceRules;
import dev.assay.grader.reports.Failures;
import dev.assay.grader.reports.LaterCodeText;
import dev.assay.grader.reports.NotStarted;
import dev.assay.grader.reports.OutputText;
import dev.assay.grader.reports.StressSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** All tests: first those to mend, in the order of the lab, then what was not run, then the whole list by parts. */
final class Tests {
    private static final int MAX_OUTPUT_CHARS = 32_000;

    private final Scorecard card;
    private final Set<String> corrected;
    private final Excerpt excerpt;
    private final Function<TestScore, Optional<Element>> story;
    private final Map<String, TestScore> byId;
    private int outputChars;

    /**
     * @param card the scorecard
     * @param corrected the ids of the tests whose points staff have set
     * @param excerpt shows the student's sources
     * @param story tells how a failure came about, where that is known
     */
    Tests(Scorecard card, Set<String> corrected, Excerpt excerpt, Function<TestScore, Optional<Element>> story) {
        this.card = card;
        this.corrected = corrected;
        this.excerpt = excerpt;
        this.story = story;
        this.byId = card.tests().stream().collect(Collectors.toMap(TestScore::id, test -> test));
    }

    // ------------------------------------------------------------------------------------------------------ failures

    /** What there is to mend. */
    Optional<Element> toMend() {
        List<Element> cards = Failures.byCause(card).stream().map(this::failure).toList();
        return section("to_mend", "Failed tests", cards);
    }

    private static boolean isToMend(TestScore test) {
        return test.hasFailed() && !test.isStretchGoal() && !test.notStarted();
    }

    private Element failure(List<TestScore> sameCause) {
        TestScore test = sameCause.getFirst();
        Status status = Status.of(test, corrected);
        Element body = Element.of("dl", "facts");
        test.message().map(Finished::withoutCalls).ifPresentOrElse(
                message -> fact(body, "Why", test.isGoal()
                        ? Element.of("bdi", "said").lines(message, GoalSections.MAX_MESSAGE_CHARS)
                        : Element.of("bdi", "said").lines(message, TraceRules.MOST_MESSAGE_CHARS)),
                () -> fact(body, "Why",
                        Element.of("span", "quiet").text(
                                "This hidden test failed. Its title and hint describe what it checks.")));
        // The lines that a goal misses have a section of their own.
        Failures.place(card, test).filter(_ -> !test.isGoal() || card.missedLines().isEmpty()).ifPresent(place -> fact(body, "Where", excerpt.of(place.file(), place.line(), 0)));
        if (sameCause.size() > 1) {
            fact(body, "Also in", others(sameCause));
        }
        test.measurement().ifPresent(counts -> fact(body, "Growth", new GrowthPlot(counts).figure()));
        test.schedule().ifPresent(schedule -> {
            if (test.schedules() > 1 && !StressSummary.isStress(test)) {
                fact(body, "Run", Element.of("span").text("Schedule %d of %d was the first to fail."
                        .formatted(schedule + 1, test.schedules())));
            }
        });
        Failures.todo(test).ifPresent(todo -> fact(body, "To do", Element.of("bdi", "said").text(todo)));
        LaterCodeText.of(test).ifPresent(note -> fact(body, "Note", Element.of("bdi", "said").text(note)));
        test.hint().ifPresent(hint -> fact(body, "Hint", Element.of("span", "hint").lines(hint)));
        output(body, test);
        List<String> calls = Failures.calls(test);
        if (!calls.isEmpty()) {
            fact(body, "Calls", Element.of("details").text("summary", "", "Calls to your code, oldest first")
                    .add(Element.of("bdi", "said").lines(String.join("\n", calls), TraceRules.MOST_MESSAGE_CHARS)));
        }
        return article(test, status, body);
    }

    /** The tests that have passed and have output or a trace, which only {@code check --test} asks for. */
    Optional<Element> passed() {
        List<Element> cards = new ArrayList<>();
        for (TestScore test : card.tests()) {
            if (test.isShownPass()) {
                Element body = Element.of("dl", "facts");
                output(body, test);
                cards.add(article(test, Status.of(test, corrected), body));
            }
        }
        return section("passed_tests", "Passed tests", cards);
    }

    /** The counts of the efficiency tests that have passed. */
    Optional<Element> passedCounts() {
        return section("passed_counts", "Passed efficiency tests", card.tests().stream()
                .filter(test -> test.status() == TestStatus.PASSED && test.measurement().isPresent())
                .map(test -> article(test, Status.of(test, corrected), new GrowthPlot(test.measurement().orElseThrow()).figure()))
                .toList());
    }

    /** The first tests get the room that the page has. After that, each keeps the end of its output. */
    private void output(Element body, TestScore test) {
        if (test.output().isEmpty()) {
            return;
        }
        outputChars += test.output().text().length();
        Element text = Element.of("pre", "code output").with("tabindex", "0");
        (outputChars <= MAX_OUTPUT_CHARS ? OutputText.all(test.output()) : OutputText.brief(test.output()))
                .forEach(line -> text.lines(line + "\n", Integer.MAX_VALUE));
        fact(body, "Output", text);
    }

    private Element article(TestScore test, Status status, Element body) {
        Element article = Element.of("article", "failure " + status.style())
                .with("id", Anchor.ofTest(test.id()))
                .with("aria-labelledby", Anchor.ofTest(test.id()) + "_title")
                .add(head(test, status), body);
        story.apply(test).ifPresent(article::add);
        return article;
    }

    /** The later tests with the first one's failure, and the messages that it does not have. */
    private Element others(List<TestScore> sameCause) {
        Set<String> shownMessages = new HashSet<>(sameCause.getFirst().message().map(Finished::withoutCalls).stream().toList());
        Element list = Element.of("ul", "others");
        for (TestScore test : sameCause.subList(1, sameCause.size())) {
            Element item = Element.of("li")
                    .with("id", Anchor.ofTest(test.id()))
                    .text("span", "id", test.id())
                    .text(" " + test.title());
            if (test.max() > 0) {
                item.text(" ").text("span", "points quiet", "%s / %s%s".formatted(
                        Points.words(test.score()), Points.words(test.max()), corrected.contains(test.id()) ? ", corrected" : ""));
            }
            test.message().map(Finished::withoutCalls).filter(shownMessages::add)
                    .ifPresent(message -> item.add(Element.of("p", "quiet").add(Element.of("bdi", "said").lines(message))));
            list.add(item);
        }
        return list;
    }

    private static Element head(TestScore test, Status status) {
        return Element.of("div", "head")
                .add(Element.of("h3")
                        .with("id", Anchor.ofTest(test.id()) + "_title")
                        .add(status.signOnly())
                        .text("span", "id", test.id())
                        .text(" " + test.title()))
                .add(Element.of("p", "worth")
                        .add(Element.of("span", status.style()).text(status.word()))
                        .text("span", "points", test.max() == 0
                                ? "no points"
                                : "%s / %s".formatted(Points.words(test.score()), Points.words(test.max())))
                        .text("span", "heard", test.max() == 0 ? "" : " points"));
    }

    private static void fact(Element list, String name, Element value) {
        list.add(Element.of("dt").text(name), Element.of("dd").add(value));
    }

    // ------------------------------------------------------------------------------------------------------- not run

    /** What was skipped, and why. */
    Optional<Element> notRun() {
        List<Element> items = Failures.skipped(card).stream().map(this::skipped).toList();
        return section("not_run", Failures.skippedTitle(card), items.isEmpty()
                ? List.of()
                : List.of(Element.of("ul", "skips").add(items)));
    }

    /** The methods that are not written yet. */
    Optional<Element> notStarted() {
        return NotStarted.of(card).flatMap(work -> section("not_started", NotStarted.TITLE, List.of(
                Element.of("p", "quiet").text(work.summary()),
                Element.of("ol", "unwritten").add(work.lines().stream()
                        .map(methods -> Element.of("li").add(Element.of("bdi").text("code", "", methods)))
                        .toList()))));
    }

    private Element skipped(TestScore test) {
        Element why = Element.of("span", "why").text(" needs ");
        List<String> unmet = test.needs().stream()
                .filter(need -> byId.containsKey(need) && byId.get(need).status() != TestStatus.PASSED)
                .toList();
        for (String need : unmet) {
            why.text(need.equals(unmet.getFirst()) ? "" : ", ");
            why.add(isToMend(byId.get(need))
                    ? Element.of("a").with("href", "#" + Anchor.ofTest(need)).text(need)
                    : Element.of("span").text(need));
        }
        why.text(unmet.size() == 1 ? ", which did not pass" : ", which did not pass");
        return Element.of("li")
                .add(Status.of(test, corrected).signOnly())
                .text("span", "id", test.id())
                .text(" " + test.title())
                .add(test.isNotCounted() ? Element.of("span", "why").text(" " + test.message().orElseThrow()) : why);
    }

    // ------------------------------------------------------------------------------------------------------ all tests

    /** The whole list. */
    Element all() {
        Element lists = Element.of("div", "lists");
        card.parts().stream()
                .filter(part -> card.tests().stream().anyMatch(test -> test.part().equals(part.id())))
                .forEach(part -> lists.add(part(part)));
        return Element.of("section")
                .with("aria-labelledby", "all_tests")
                .add(Element.of("h2").with("id", "all_tests").text("All tests"), lists);
    }

    private Element part(PartScore part) {
        Element rows = Element.of("tbody");
        card.tests().stream().filter(test -> test.part().equals(part.id())).forEach(test -> rows.add(row(test)));
        String points = part.max() == 0
                ? "no points"
                : "%s / %s".formatted(Points.words(part.score()), Points.words(part.max()));
        String id = Anchor.ofPart(part.id());
        return Element.of("div", "list")
                .add(Element.of("h3")
                        .with("id", id)
                        .text("span", "id", part.id())
                        .text(" " + part.title())
                        .text("span", "points", points))
                .add(Element.of("table")
                        .with("aria-labelledby", id)
                        .add(Element.of("thead").add(Element.of("tr")
                                .add(column("Test"), column("Result"), column("Points"))))
                        .add(rows));
    }

    private static Element column(String name) {
        return Element.of("th").with("scope", "col").text(name);
    }

    private Element row(TestScore test) {
        Element name = isToMend(test)
                ? Element.of("a").with("href", "#" + Anchor.ofTest(test.id()))
                : Element.of("span");
        name.text("span", "id", test.id()).text(" " + test.title());
        Element cell = Element.of("th", "test").with("scope", "row").add(name);
        boolean isGoalAhead = test.isStretchGoal() && test.status() != TestStatus.PASSED;
        if (isGoalAhead) {
            test.hint().ifPresent(hint -> cell.add(Element.of("p", "hint quiet").lines(hint)));
        }
        return Element.of("tr")
                .add(cell)
                .add(Element.of("td").add(isGoalAhead
                        ? Element.of("span", "status skipped").text("not reached")
                        : (StressSummary.isStoppedEarly(card, test) ? Status.STOPPED : Status.of(test, corrected)).signAndWord()))
                .add(Element.of("td", "points").text(test.max() == 0
                        ? "–"
                        : "%s / %s".formatted(Points.words(test.score()), Points.words(test.max()))));
    }

    static Optional<Element> section(String id, String title, List<Element> content) {
        return content.isEmpty()
                ? Optional.empty()
                : Optional.of(Element.of("section")
                        .with("aria-labelledby", id)
                        .add(Element.of("h2").with("id", id).text(title))
                        .add(content));
    }
}
