package dev.assay.grader.questions;

import dev.assay.grader.questions.Candidate.Draft;
import dev.assay.grader.questions.recording.Event;
import dev.assay.grader.questions.recording.Line;
import dev.assay.grader.questions.recording.Method;
import dev.assay.grader.questions.recording.Site;
import dev.assay.grader.questions.recording.SourceText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for the path that a call takes: the order of some of its lines, or of the methods that it calls. */
final class PathQuestions {
    private static final int OFFERED_LINES = 6;
    private static final int MAX_RUNNING_LINES = 4;
    private static final int MIN_ITEMS = 3;
    private static final int MAX_ITEMS = 6;

    private PathQuestions() {}

    static Stream<Candidate> about(Scenario scenario, Draw draw) {
        return scenario.isComplete()
                ? Stream.concat(order(scenario, draw).stream(), calls(scenario).stream())
                : Stream.empty();
    }

    private static Optional<Candidate> order(Scenario scenario, Draw draw) {
        List<Line> path = scenario.steps().stream().map(Event::line).toList();
        List<Line> eligible = draw.shuffled(
                scenario.steps().stream()
                        .map(step -> step.call().method())
                        .distinct()
                        .filter(method -> !method.isConstructor())
                        .flatMap(method -> method.statements().stream())
                        .distinct()
                        .filter(line -> isEligible(scenario, line))
                        .toList(),
                Line::toString);
        List<Line> offered = new ArrayList<>(eligible.stream()
                .filter(path::contains)
                .limit(MAX_RUNNING_LINES)
                .toList());
        int running = offered.size();
        offered.addAll(eligible.stream()
                .filter(line -> !path.contains(line))
                .limit(OFFERED_LINES - running)
                .toList());
        offered.sort(Comparator.comparingInt(Line::number));
        List<Line> order = path.stream().filter(offered::contains).toList();
        boolean isAscending =
                order.equals(offered.stream().filter(order::contains).toList());
        // Without the code, the best guess is that the first lines run from top to bottom.
        boolean isGuessable =
                isAscending && (offered.size() - running < 2 || order.equals(offered.subList(0, order.size())));
        if (order.size() < MIN_ITEMS || order.size() > MAX_ITEMS || isGuessable) {
            return Optional.empty();
        }
        Draft draft = new Draft(
                Question.Kind.ORDER,
                List.of(),
                ("Consider the statements on lines %s of `%s`. In which order do they start in this call? Write a"
                                + " line's number each time that its statement starts, and leave out those that do not run.")
                        .formatted(numbers(offered), offered.getFirst().fileName()),
                new Answer(Answer.Form.LINES, List.of(numbers(order))),
                "",
                "Does the order of these statements matter? What if the process crashes between two of them?");
        return draft.about(
                scenario, new Givens(List.of(scenario), List.of()), isAscending ? -1 : 0, Set.copyOf(offered));
    }

    /** Only a simple statement or a return has exactly one moment at which it starts. */
    private static boolean isEligible(Scenario scenario, Line line) {
        SourceText.Statement statement = scenario.statement(line);
        return line.file().equals(scenario.events().getFirst().line().file())
                && statement.isOwn()
                && (statement.isSimple() || statement.isReturn())
                && !statement.code().contains("->");
    }

    private static String numbers(List<Line> lines) {
        return lines.stream().map(line -> Integer.toString(line.number())).collect(Collectors.joining(", "));
    }

    private static Optional<Candidate> calls(Scenario scenario) {
        List<String> names = new ArrayList<>();
        for (Event event : scenario.events().subList(1, scenario.events().size())) {
            Method method = event.call().method();
            if (event.kind() == Site.Kind.ENTER && method.isNamed()) {
                // The source does not show when the JDK calls a comparator, an equals method or a method reference.
                if (!event.call().origin().orElseThrow().site().name().equals(method.name())) {
                    return Optional.empty();
                }
                if (method.statements().stream()
                        .noneMatch(line -> scenario.statement(line).isOwn())) {
                    return Optional.empty();
                }
                names.add(method.name());
            }
        }
        if (new HashSet<>(names).size() < MIN_ITEMS || names.size() > MAX_ITEMS) {
            return Optional.empty();
        }
        Draft draft = new Draft(
                Question.Kind.CALLS,
                List.of(),
                ("Which methods of your own classes does `%s` call, directly or indirectly? Write a method's name each"
                                + " time that it starts, in order. Leave out constructors, lambdas and the accessors"
                                + " of records.")
                        .formatted(scenario.method().name()),
                new Answer(Answer.Form.METHODS, List.of(String.join(", ", names))),
                "",
                "What is each of these methods responsible for? Which of them could run twice without harm?");
        return draft.about(scenario, new Givens(List.of(scenario), List.of()), 0, Set.of());
    }
}
