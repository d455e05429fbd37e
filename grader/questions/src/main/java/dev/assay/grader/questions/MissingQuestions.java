package dev.assay.grader.questions;

import dev.assay.grader.questions.Candidate.Draft;
import dev.assay.grader.questions.Question.Fact;
import dev.assay.grader.questions.recording.Event;
import dev.assay.grader.questions.recording.Line;
import dev.assay.grader.questions.recording.Recorder;
import dev.assay.grader.questions.recording.Site;
import dev.assay.grader.questions.recording.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Shows how a copy of the program misbehaves in a call, and asks which statement the copy lacks. The call is repeated
 * once for each statement that could be missing, so the answer accepts every statement that explains the difference.
 */
final class MissingQuestions {
    private static final int MIN_STATEMENTS = 3;
    private static final int MAX_STATEMENTS = 10;
    /** Runs take most of a sheet's time. */
    private static final int RUNS_PER_QUESTION = 12;

    private static final int MAX_CORRECT_STATEMENTS = 2;
    /** Leaves room for the two effects that a question shows. */
    private static final int MAX_GIVEN_CHARS = 550;

    private final Recorder recorder;

    /** Something that is visible outside the student's code. */
    private record Effect(String text, Event event) {}

    /** The first effect in which a copy differs from the submission. */
    private record Difference(Line missing, Effect expected, Effect actual, Scenario copy) {
        List<String> symptom() {
            return List.of(expected.text(), actual.text());
        }
    }

    MissingQuestions(Recorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Tries scenarios in order until enough of them have questions, or until the runs are used up.
     *
     * @param wanted the number of questions of this kind that the sheet should have
     */
    List<Candidate> about(List<Scenario> scenarios, int wanted) {
        List<Candidate> all = new ArrayList<>();
        Set<Site> tried = new HashSet<>();
        int runsLeft = wanted * RUNS_PER_QUESTION;
        int found = 0;
        for (Scenario scenario : scenarios) {
            List<Site> statements = scenario.events().stream()
                    .map(Event::site)
                    .filter(site -> site.kind() == Site.Kind.STATEMENT)
                    .distinct()
                    .toList();
            long untried =
                    statements.stream().filter(site -> !tried.contains(site)).count();
            if (found < wanted
                    && untried >= MIN_STATEMENTS
                    && statements.size() <= Math.min(MAX_STATEMENTS, runsLeft)
                    && isSuitable(scenario)) {
                tried.addAll(statements);
                runsLeft -= statements.size();
                found += all.addAll(questions(scenario, statements)) ? 1 : 0;
            }
        }
        return all;
    }

    private static boolean isSuitable(Scenario scenario) {
        // If a statement cannot be left out, nobody knows whether it would be a correct answer too.
        if (!scenario.isComplete()
                || scenario.steps().stream().anyMatch(step -> scenario.program().hasUnskippableEffect(step.line()))) {
            return false;
        }
        List<Effect> effects = effects(scenario);
        List<Line> effectLines =
                effects.stream().map(effect -> effect.event().line()).toList();
        long indirect = scenario.steps().stream()
                .filter(step -> step.kind() == Site.Kind.STATEMENT && !effectLines.contains(step.line()))
                .map(Event::line)
                .distinct()
                .count();
        List<Fact> facts = new Givens(List.of(scenario), List.of()).facts();
        return indirect >= 2
                && effects.stream().anyMatch(effect -> !effect.event().values().isEmpty())
                && facts.stream().allMatch(Candidate::isReadable)
                && Candidate.chars(facts) <= MAX_GIVEN_CHARS;
    }

    private List<Candidate> questions(Scenario recorded, List<Site> statements) {
        Optional<Scenario> original = repeat(recorded, Optional.empty());
        if (original.isEmpty()) {
            return List.of();
        }
        Map<List<String>, List<Difference>> bySymptom = new LinkedHashMap<>();
        for (Site statement : statements) {
            Optional<Scenario> copy = repeat(recorded, Optional.of(statement));
            if (copy.isEmpty()) {
                return List.of();
            }
            difference(statement.line(), original.get(), copy.get())
                    .ifPresent(difference -> bySymptom
                            .computeIfAbsent(difference.symptom(), _ -> new ArrayList<>())
                            .add(difference));
        }
        return bySymptom.values().stream()
                .flatMap(alike -> question(original.get(), alike).stream())
                .toList();
    }

    private Optional<Scenario> repeat(Scenario scenario, Optional<Site> without) {
        return recorder.repeat(scenario.test(), scenario.call(), without)
                .map(call -> Scenario.of(scenario.program(), scenario.test(), call));
    }

    private static Optional<Difference> difference(Line missing, Scenario original, Scenario copy) {
        List<Effect> expected = effects(original);
        List<Effect> actual = effects(copy);
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            if (!expected.get(i).text().equals(actual.get(i).text())) {
                return Optional.of(new Difference(missing, expected.get(i), actual.get(i), copy));
            }
        }
        return Optional.empty();
    }

    /** The calls to the lab, except for getters, and then the end of the scenario's method. */
    private static List<Effect> effects(Scenario scenario) {
        List<Effect> effects = new ArrayList<>();
        List<Event> events = scenario.events();
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            boolean isGetter = event.values().size() == 1
                    && i + 1 < events.size()
                    && events.get(i + 1).kind() == Site.Kind.RESULT
                    && !events.get(i + 1).values().isEmpty();
            if (event.isLabCall() && !isGetter) {
                effects.add(new Effect("calls " + Givens.complete(event), event));
            }
        }
        if (scenario.isComplete()) {
            Event end = events.getLast();
            String verb = end.kind() == Site.Kind.THROW ? "throws " : "returns ";
            effects.add(new Effect(
                    end.values().isEmpty()
                            ? "returns from " + scenario.method().name()
                            : verb + ValueText.complete(end.values().getFirst()),
                    end));
        }
        return effects;
    }

    private static Optional<Candidate> question(Scenario whole, List<Difference> alike) {
        Difference first = alike.getFirst();
        Event expected = first.expected().event();
        Event actual = first.actual().event();
        Set<Line> correct = alike.stream().map(Difference::missing).collect(Collectors.toSet());
        // If the missing statement makes the expected call itself, a text search finds it.
        if (correct.size() > MAX_CORRECT_STATEMENTS
                || correct.contains(expected.line())
                || !whole.statement(first.missing()).isOwn()) {
            return Optional.empty();
        }
        Scenario scenario = whole.through(expected);
        List<Line> lines = alike.stream().map(Difference::missing).toList();
        Draft draft = new Draft(
                Question.Kind.MISSING,
                List.of(
                        new Fact(
                                "At one point, your program",
                                List.of(first.expected().text())),
                        new Fact(
                                "At that point, a buggy copy instead",
                                List.of(first.actual().text()))),
                "The copy lacks one statement, which is a method call or an assignment to a field or array element."
                        + " Until that point, both versions have had the same effects on the lab. Which statement is"
                        + " missing? It can be in any method that this call runs. Write its line number.",
                LineQuestions.answer(whole, lines),
                lines.stream().map(whole::quoted).collect(Collectors.joining("; or ")),
                "Which guarantee of the lab would the copy break? Describe a run in which that happens.");
        List<Value> shown = new ArrayList<>(expected.values());
        shown.addAll(actual.values());
        Givens givens = new Givens(List.of(scenario, first.copy().through(actual)), shown);
        double quality = (expected.site().equals(actual.site()) ? 1 : 0) + 2 - correct.size();
        return draft.about(scenario, givens, quality, correct);
    }
}
