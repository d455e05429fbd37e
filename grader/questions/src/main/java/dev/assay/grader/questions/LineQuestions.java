package dev.assay.grader.questions;

import dev.assay.grader.questions.Candidate.Draft;
import dev.assay.grader.questions.Question.Fact;
import dev.assay.grader.questions.recording.Event;
import dev.assay.grader.questions.recording.Line;
import dev.assay.grader.questions.recording.Method;
import dev.assay.grader.questions.recording.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks which line makes a call to the lab, or ends a method. The method must have several lines that could, so that
 * searching the source for a word does not answer the question.
 */
final class LineQuestions {
    private static final Pattern EXIT = Pattern.compile("\\b(return|throw)\\b");
    private static final String FORM = " Write the line number.";

    /** For a method of the student's and one of the lab's, the lines of the first that can lead to the second. */
    private final Map<List<Object>, Set<Line>> sources = new HashMap<>();

    LineQuestions(List<Site> sites, List<Scenario> scenarios) {
        for (Site site : sites) {
            if (site.kind() == Site.Kind.LAB_CALL) {
                sourcesOf(site.method(), site).add(site.line());
            }
        }
        for (Scenario scenario : scenarios) {
            for (Event event : scenario.events()) {
                if (event.isLabCall()) {
                    sourcesOf(scenario.method(), event.site())
                            .add(stack(scenario, event).getLast().line());
                }
            }
        }
    }

    private Set<Line> sourcesOf(Method method, Site call) {
        return sources.computeIfAbsent(List.of(method, call.owner(), call.name()), _ -> new HashSet<>());
    }

    /** An event, and then the event at which each of its callers waits, up to the scenario's method. */
    private static List<Event> stack(Scenario scenario, Event event) {
        List<Event> stack = new ArrayList<>(List.of(event));
        while (!stack.getLast().call().equals(scenario.call())) {
            stack.add(stack.getLast().call().origin().orElseThrow());
        }
        return stack;
    }

    Stream<Candidate> about(Scenario scenario) {
        List<Candidate> all = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Event event : scenario.events()) {
            // A getter is no event to a student, and a try statement closes its resource without a line that says so.
            if (event.isLabCall() && event.values().size() > 1 && seen.add(Givens.complete(event))) {
                labCall(scenario.through(event), event).ifPresent(all::add);
            }
        }
        exit(scenario).ifPresent(all::add);
        return all.stream();
    }

    private Optional<Candidate> labCall(Scenario scenario, Event call) {
        List<Event> stack = stack(scenario, call);
        Line line = stack.getLast().line();
        int choices = sourcesOf(scenario.method(), call.site()).size();
        if (choices < 2 || !scenario.statement(line).isOwn()) {
            return Optional.empty();
        }
        // Lambdas and recursion put several lines of one method on the stack, and each is a correct answer.
        Set<Line> correct = new LinkedHashSet<>();
        for (Event frame : stack.reversed()) {
            Method method = frame.call().method();
            if (method.equals(scenario.method())
                    || method.name().startsWith("lambda$" + scenario.method().name() + "$")) {
                correct.add(frame.line());
            }
        }
        Draft draft = new Draft(
                Question.Kind.LINE,
                List.of(new Fact("Your code then makes this call to the lab", List.of(Givens.complete(call)))),
                "Which line of `%s` is the first to make this call, directly or through other methods?"
                                .formatted(scenario.method().name())
                        + FORM,
                answer(scenario, correct),
                scenario.quoted(line),
                "Why is this call needed here? What could go wrong if the process crashed just before it?");
        return draft.about(scenario, new Givens(List.of(scenario), List.of()), quality(choices), correct);
    }

    private static Optional<Candidate> exit(Scenario scenario) {
        if (!scenario.isComplete()) {
            return Optional.empty();
        }
        Line line = scenario.events().getLast().line();
        List<Line> exits = scenario.method().statements().stream()
                .filter(one -> EXIT.matcher(scenario.statement(one).code()).find())
                .toList();
        // A return with a switch or a lambda in it spans several statements, any of which a student could name.
        if (exits.size() < 2
                || !exits.contains(line)
                || !scenario.statement(line).isOwn()
                || scenario.statement(line).code().endsWith("{")) {
            return Optional.empty();
        }
        Draft draft = new Draft(
                Question.Kind.LINE,
                List.of(),
                "At which `return` or `throw` statement does this call of `%s` end?"
                                .formatted(scenario.method().name())
                        + FORM,
                answer(scenario, List.of(line)),
                scenario.quoted(line),
                "What would have to be different for the method to end somewhere else? Why is that handled"
                        + " differently?");
        return draft.about(scenario, new Givens(List.of(scenario), List.of()), quality(exits.size()), Set.of(line));
    }

    private static double quality(int choices) {
        return Math.min(choices, 4) - 3.5;
    }

    /** An answer that accepts every line of some statements. */
    static Answer answer(Scenario scenario, Collection<Line> statements) {
        return new Answer(
                Answer.Form.LINE,
                statements.stream()
                        .flatMapToInt(line -> IntStream.rangeClosed(
                                line.number(), scenario.statement(line).last()))
                        .distinct()
                        .mapToObj(Integer::toString)
                        .toList());
    }
}
