package dev.assay.grader.questions;

import dev.assay.grader.questions.Candidate.Draft;
import dev.assay.grader.questions.recording.Event;
import dev.assay.grader.questions.recording.Line;
import dev.assay.grader.questions.recording.Site;
import dev.assay.grader.questions.recording.SourceText;
import dev.assay.grader.questions.recording.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks for a value that the call computes. A reader of the lab can predict most values from their names, so a
 * question refers to a line instead, unless it is about a field whose new value is not among the givens.
 */
final class ValueQuestions {
    private static final Pattern ASSIGNMENT = Pattern.compile("[^=(]*?(\\w+) ?[-+*/%]?=[^=].*");
    /** A statement that assigns, returns or passes a literal or a named constant. */
    private static final Pattern CONSTANT =
            Pattern.compile("[^=]*(=|return) ?[\\w.]*\\b[A-Z\\d_]+;|[\\w.()]*\\(([^()]*,)? ?[\\w.]*\\b[A-Z\\d_]+\\);");

    private static final Pattern WORD = Pattern.compile("[\\w-]+");
    private static final Pattern SHORT_NUMBER = Pattern.compile("-?\\d{1,9}(\\.\\d{1,3})?");
    private static final Pattern SHORT_STRING = Pattern.compile("(?!.*\\d{7})\\w[\\w @#:/-]{0,19}");
    private static final Set<String> COMMON = Set.of("-1", "0", "1", "2", "0.0", "1.0", "true", "false", "null");
    private static final List<String> TIMES = List.of(
            ", the first time that the line runs",
            ", the second time that the line runs",
            ", the third time that the line runs");
    private static final int MIN_STEPS = 3;
    private static final int MAX_PARTS = 6;
    private static final int MAX_PART_CHARS = 16;

    private ValueQuestions() {}

    static Stream<Candidate> about(Scenario scenario) {
        List<Candidate> all = new ArrayList<>();
        Set<List<Object>> asked = new HashSet<>();
        List<Event> events = scenario.events();
        for (int i = events.size() - 1; i > 0; i--) {
            Event event = events.get(i);
            SourceText.Statement statement = scenario.statement(event.line());
            boolean isLastWrite = event.kind() == Site.Kind.WRITE && asked.add(event.field());
            if (!statement.isOwn()
                    || statement.code().contains("->")
                    || event.values().isEmpty()) {
                continue;
            }
            boolean isCopied = events.get(i - 1).kind() == Site.Kind.RESULT
                    && events.get(i - 1).values().contains(event.values().getLast());
            if (isAssignment(event, statement) && !isCopied && !isRepeated(events, i)) {
                atLine(scenario, event, "Line %d of `%s` assigns a variable. What is the variable's new value%s?", 0)
                        .ifPresent(all::add);
            } else if (isFinalCall(scenario, i) && statement.isSimple()) {
                String text = "Line %d of `%s` calls a method of the lab. What does it pass as the last argument%s?";
                atLine(scenario, event, text, 0.5).ifPresent(all::add);
            } else if (event.kind() == Site.Kind.RETURN
                    && statement.isReturn()
                    && !isCopied
                    && !event.call().equals(scenario.call())) {
                atLine(scenario, event, "What value does line %d of `%s` return%s?", -0.5)
                        .ifPresent(all::add);
            }
            if (isLastWrite && scenario.isComplete()) {
                field(scenario, event).ifPresent(all::add);
            }
        }
        return all.stream();
    }

    private static boolean isAssignment(Event event, SourceText.Statement statement) {
        if (event.kind() != Site.Kind.STORE && event.kind() != Site.Kind.WRITE) {
            return false;
        }
        Matcher assignment = ASSIGNMENT.matcher(statement.code());
        // The last test excludes a line that declares several variables.
        return statement.isSimple()
                && assignment.matches()
                && assignment.group(1).equals(event.site().name())
                && !statement.code().matches(".*, \\w+ ?=[^=].*");
    }

    /** Whether the assignment at a position stores a value that the variable has had before. */
    private static boolean isRepeated(List<Event> events, int position) {
        Event event = events.get(position);
        return events.subList(0, position).stream()
                .anyMatch(earlier -> earlier.site().name().equals(event.site().name())
                        && earlier.values().equals(event.values()));
    }

    /** Whether the event at a position is a lab call with arguments that is the last action of its statement. */
    private static boolean isFinalCall(Scenario scenario, int position) {
        List<Event> events = scenario.events();
        Event call = events.get(position);
        return call.isLabCall()
                && call.values().size() > 1
                && call.values().getLast().kind() != Value.Kind.LIST // It may be a variable number of arguments.
                && position + 2 < events.size()
                && events.get(position + 1).kind() == Site.Kind.RESULT
                && events.get(position + 1).values().isEmpty()
                && events.get(position + 2).isStep();
    }

    private static Optional<Candidate> atLine(Scenario whole, Event event, String format, double quality) {
        Line line = event.line();
        Value value = event.values().getLast();
        if (answer(value).isEmpty()) {
            return Optional.empty();
        }
        Scenario scenario = whole.through(event);
        // In a recursion, the statement that started last is not always the one that the event belongs to.
        int time = starts(scenario, line).stream().map(Event::call).toList().lastIndexOf(event.call()) + 1;
        if (time == 0 || time > TIMES.size()) {
            return Optional.empty();
        }
        boolean isOnlyTime = whole.isComplete() && starts(whole, line).size() == 1;
        String text = format.formatted(line.number(), line.fileName(), isOnlyTime ? "" : TIMES.get(time - 1));
        return question(scenario, event, text, quality, false);
    }

    private static List<Event> starts(Scenario scenario, Line line) {
        return scenario.steps().stream()
                .filter(step -> step.line().equals(line))
                .toList();
    }

    private static Optional<Candidate> field(Scenario scenario, Event write) {
        Value value = write.values().getLast();
        boolean isOwnField = !scenario.method().isStatic()
                && write.values()
                        .getFirst()
                        .equals(scenario.events().getFirst().values().getFirst());
        if (!isOwnField || value.kind() != Value.Kind.NUMBER || answer(value).isEmpty()) {
            return Optional.empty();
        }
        String text = "What is the value of the field `%s` when the call ends?"
                .formatted(write.site().name());
        return question(scenario, write, text, 0, true);
    }

    private static Optional<Candidate> question(
            Scenario scenario, Event event, String text, double quality, boolean isNamed) {
        Value value = event.values().getLast();
        Givens givens = new Givens(List.of(scenario), List.of(value));
        Set<String> given = new HashSet<>(COMMON);
        String shown = givens.facts().stream()
                .flatMap(fact -> fact.entries().stream())
                .collect(Collectors.joining(" ", "", " " + scenario.test().title()));
        WORD.matcher(shown).results().forEach(word -> given.add(word.group()));
        boolean isGuessable = given.contains(value.text())
                || value.flattened().filter(Value::isScalar).allMatch(part -> COMMON.contains(part.text()))
                || (value.kind() != Value.Kind.NUMBER && shown.contains(ValueText.complete(value)))
                || (isNamed && isNextTo(value, given));
        boolean isConstant =
                CONSTANT.matcher(scenario.statement(event.line()).code()).matches();
        if (isGuessable || isConstant || scenario.steps().size() < MIN_STEPS) {
            return Optional.empty();
        }
        String form = value.isScalar()
                ? " Write the value, not an expression."
                : " It is a record or a list: write the values in it, in order.";
        Draft draft = new Draft(
                Question.Kind.VALUE,
                List.of(),
                text + form,
                answer(value).orElseThrow(),
                scenario.quoted(event.line()),
                "What does this value stand for, and which code relies on it later?");
        return draft.about(scenario, givens, quality, Set.of(event.line()));
    }

    private static boolean isNextTo(Value number, Set<String> given) {
        return !number.text().contains(".")
                && (given.contains(Long.toString(Long.parseLong(number.text()) - 1))
                        || given.contains(Long.toString(Long.parseLong(number.text()) + 1)));
    }

    /** The answer for a value that is quick to type and can be compared reliably. */
    private static Optional<Answer> answer(Value value) {
        return switch (value.kind()) {
            case NUMBER -> scalar(Answer.Form.NUMBER, value, SHORT_NUMBER);
            case STRING -> scalar(Answer.Form.TEXT, value, SHORT_STRING);
            case CONSTANT -> scalar(Answer.Form.CONSTANT, value, WORD);
            case LIST, RECORD -> parts(value);
            default -> Optional.empty();
        };
    }

    private static Optional<Answer> scalar(Answer.Form form, Value value, Pattern pattern) {
        return pattern.matcher(value.text()).matches()
                ? Optional.of(new Answer(form, List.of(value.text())))
                : Optional.empty();
    }

    private static Optional<Answer> parts(Value value) {
        List<Value> parts = value.parts().stream().map(Value.Part::value).toList();
        boolean isTypable = parts.stream()
                .allMatch(part -> part.isScalar()
                        && (part.kind() == Value.Kind.NUMBER ? SHORT_NUMBER : WORD)
                                .matcher(part.text())
                                .matches()
                        && part.text().length() <= MAX_PART_CHARS
                        && !part.text().equals("null"));
        if (!isTypable || parts.size() < 2 || parts.size() > MAX_PARTS) {
            return Optional.empty();
        }
        String bare = parts.stream().map(Value::text).collect(Collectors.joining(", "));
        return Optional.of(
                new Answer(Answer.Form.PARTS, List.of(ValueText.complete(value), bare, bare.replace(" ", ""))));
    }
}
