package dev.assay.grader.questions;

import dev.assay.grader.questions.Question.Fact;
import dev.assay.grader.questions.recording.Event;
import dev.assay.grader.questions.recording.Method;
import dev.assay.grader.questions.recording.Site;
import dev.assay.grader.questions.recording.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Everything that a scenario depends on: its arguments, the fields that it reads before writing them, and the results
 * of the calls that leave the student's code. These determine what the code does, so a question is fully specified.
 */
final class Givens {
    /** Longer arguments of a call are left out, because the order of the calls already identifies it. */
    private static final int MAX_ARGUMENT_CHARS = 24;

    private static final String RETURNS_NORMALLY = "succeeds";

    private final Scenario scenario;
    private final ValueText text;
    private final Map<String, Set<String>> fields = new LinkedHashMap<>();
    private final Map<String, List<String>> results = new LinkedHashMap<>();

    /**
     * Collects the givens of one call.
     *
     * @param versions the call as the submission makes it, and then as changed copies make it
     * @param answer the values that the student has to reproduce, whose records are therefore shown in full
     */
    Givens(List<Scenario> versions, List<Value> answer) {
        this.scenario = versions.getFirst();
        Set<String> names = new HashSet<>();
        Set<Value> objects = new LinkedHashSet<>();
        for (Scenario version : versions) {
            version.steps().forEach(step -> names.addAll(version.program().names(step.line())));
            for (Event event : version.events()) {
                event.values().forEach(value -> addOwnObjects(value, objects));
            }
        }
        answer.stream()
                .flatMap(Value::flattened)
                .filter(value -> value.kind() == Value.Kind.RECORD)
                .forEach(value -> names.add(value.text()));
        this.text = new ValueText(names, List.copyOf(objects));
        for (Scenario version : versions) {
            addFields(version);
            // Up to their first difference, all versions get the same results.
            resultsOf(version)
                    .forEach((call, outcomes) ->
                            results.merge(call, outcomes, (old, now) -> old.size() < now.size() ? now : old));
        }
    }

    private static void addOwnObjects(Value value, Set<Value> objects) {
        if (value.kind() == Value.Kind.OWN_OBJECT) {
            objects.add(value);
        }
        value.parts().forEach(part -> addOwnObjects(part.value(), objects));
    }

    /** The sentence that says which method is called. The parameters tell overloaded methods apart. */
    String introduction() {
        Method method = scenario.method();
        String owner = Value.simpleName(method.owner());
        String called = "`%s.%s(%s)` is called".formatted(owner, method.name(), String.join(", ", method.parameters()));
        return receiver()
                .filter(object -> object.kind() == Value.Kind.OWN_OBJECT)
                .map(text::of)
                .filter(object -> !object.equals("the " + owner))
                .map(object -> "%s on %s.".formatted(called, object))
                .orElse(called + ".");
    }

    private Optional<Value> receiver() {
        return scenario.method().isStatic()
                ? Optional.empty()
                : Optional.of(scenario.events().getFirst().values().getFirst());
    }

    List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        add(facts, "Arguments", arguments());
        fields.forEach((owner, entries) -> add(facts, owner, entries));
        List<String> calls = new ArrayList<>();
        results.forEach((call, outcomes) -> {
            if (!outcomes.stream().allMatch(RETURNS_NORMALLY::equals)) {
                boolean isConstant = outcomes.stream().distinct().count() == 1
                        && !outcomes.getFirst().startsWith("throws");
                calls.add(call + " " + (isConstant ? outcomes.getFirst() : sequence(outcomes)));
            }
        });
        add(facts, "During the call", calls);
        return facts;
    }

    /** Joins outcomes without repeating a verb, as in "throws Unavailable, then returns 1, then 2". */
    private static String sequence(List<String> outcomes) {
        List<String> parts = new ArrayList<>(List.of(outcomes.getFirst()));
        for (int i = 1; i < outcomes.size(); i++) {
            String verb = outcomes.get(i - 1).replaceFirst("(?s) .*", "") + " ";
            parts.add(outcomes.get(i).startsWith(verb) ? outcomes.get(i).substring(verb.length()) : outcomes.get(i));
        }
        return String.join(", then ", parts);
    }

    private static void add(List<Fact> facts, String label, Collection<String> entries) {
        if (!entries.isEmpty()) {
            facts.add(new Fact(label, List.copyOf(entries)));
        }
    }

    private List<String> arguments() {
        List<Value> values = scenario.events().getFirst().values();
        List<String> names = scenario.method().parameters();
        List<String> arguments = new ArrayList<>();
        receiver()
                .filter(object -> object.kind() != Value.Kind.OWN_OBJECT)
                .ifPresent(object -> arguments.add("this = " + text.of(object)));
        for (int i = 0; i < names.size(); i++) {
            Value value = values.get(values.size() - names.size() + i);
            if (!text.isSilent(value)) {
                arguments.add(names.get(i) + " = " + text.of(value));
            }
        }
        return arguments;
    }

    private void addFields(Scenario version) {
        Set<Value> created = new HashSet<>();
        Set<List<Object>> seen = new HashSet<>();
        for (Event event : version.events()) {
            if (event.kind() == Site.Kind.ENTER && event.call().method().isConstructor()) {
                created.add(event.values().getFirst());
            } else if (event.kind() == Site.Kind.WRITE) {
                seen.add(event.field());
            } else if (event.kind() == Site.Kind.READ
                    && seen.add(event.field())
                    && !created.contains(event.values().getFirst())
                    && !isObvious(event)) {
                String owner = event.values().size() > 1
                        ? "Fields of " + text.of(event.values().getFirst())
                        : "Static fields of " + Value.simpleName(event.site().owner());
                fields.computeIfAbsent(owner, _ -> new LinkedHashSet<>())
                        .add(event.site().name() + " = "
                                + text.of(event.values().getLast()));
            }
        }
    }

    /** Whether a field holds a port, the one object of its declared class, or a constant such as a comparator. */
    private boolean isObvious(Event read) {
        Value value = read.values().getLast();
        boolean isCode = value.kind() == Value.Kind.OWN_LAMBDA
                || (value.kind() == Value.Kind.UNKNOWN && !value.text().isEmpty());
        return text.isSilent(value)
                || (isCode && read.values().size() == 1)
                || (value.kind() == Value.Kind.OWN_OBJECT
                        && value.text().equals(read.site().type())
                        && text.isOnlyInstance(value));
    }

    private Map<String, List<String>> resultsOf(Scenario version) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        List<Event> events = version.events();
        for (int i = 0; i + 1 < events.size(); i++) {
            if (events.get(i).isExternal() && events.get(i).kind() != Site.Kind.RESULT) {
                List<Value> result = events.get(i + 1).values();
                String outcome = version.fails(i)
                        ? "throws " + text.of(result.getFirst())
                        : result.isEmpty() || text.isSilent(result.getFirst())
                                ? RETURNS_NORMALLY
                                : "returns " + text.of(result.getFirst());
                all.computeIfAbsent(abbreviated(events.get(i)), _ -> new ArrayList<>())
                        .add(outcome);
            }
        }
        return all;
    }

    private String abbreviated(Event call) {
        List<String> shown = new ArrayList<>();
        for (Value value : call.values().subList(1, call.values().size())) {
            String argument = argument(value);
            if (String.join("", shown).length() + argument.length() > MAX_ARGUMENT_CHARS
                    || argument.contains(ValueText.UNKNOWN)) {
                shown.add(ValueText.OMITTED);
                break;
            }
            shown.add(argument);
        }
        return "%s(%s)".formatted(target(call), String.join(", ", shown));
    }

    /** A call that leaves the student's code, with all its arguments. */
    static String complete(Event call) {
        return "%s(%s)"
                .formatted(
                        target(call),
                        call.values().stream().skip(1).map(Givens::argument).collect(Collectors.joining(", ")));
    }

    /** The class and the name of a called method, such as {@code Tx.commit}. */
    private static String target(Event call) {
        return Value.simpleName(call.site().owner()) + "." + call.site().name();
    }

    /** A table or a topic is described by a name and a class, and the name is enough. */
    private static String argument(Value value) {
        boolean isDescriptor = value.kind() == Value.Kind.RECORD
                && value.parts().stream().anyMatch(part -> part.value().text().equals(Class.class.getName()));
        return ValueText.complete(isDescriptor ? value.parts().getFirst().value() : value);
    }
}
