package dev.assay.grader.questions;

import dev.assay.grader.questions.recording.InstrumentedProgram;
import dev.assay.grader.questions.recording.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the values of one question, leaving out the record components that the running code never mentions. */
final class ValueText {
    static final String OMITTED = "\u2026";
    /** Marks a value that cannot be shown. A question whose facts contain it is not asked. */
    static final String UNKNOWN = "\0";

    private static final Map<String, String> LIMITS = Map.of(
            Long.toString(Long.MIN_VALUE), "Long.MIN_VALUE",
            Long.toString(Long.MAX_VALUE), "Long.MAX_VALUE",
            Integer.toString(Integer.MIN_VALUE), "Integer.MIN_VALUE",
            Integer.toString(Integer.MAX_VALUE), "Integer.MAX_VALUE");

    private final Set<String> names;
    private final Map<String, List<Value>> objects = new HashMap<>();

    /**
     * @param names what the running statements mention, as {@link InstrumentedProgram#names} gives it
     * @param ownObjects the student's objects that occur in the question, each once
     */
    ValueText(Set<String> names, List<Value> ownObjects) {
        this.names = names;
        for (Value object : ownObjects) {
            objects.computeIfAbsent(object.text(), _ -> new ArrayList<>()).add(object);
        }
    }

    /** A value without any of the student's objects in it, with all components. */
    static String complete(Value value) {
        return new ValueText(Set.of(), List.of()).of(value, true);
    }

    static boolean isLimit(Value number) {
        return LIMITS.containsKey(number.text());
    }

    String of(Value value) {
        return of(value, names.contains(InstrumentedProgram.ANY_COMPONENT));
    }

    /** Whether a value says nothing that the reader needs, like a port or a record of ports. */
    boolean isSilent(Value value) {
        return value.kind() == Value.Kind.EXTERNAL
                || (value.kind() == Value.Kind.RECORD
                        && value.parts().stream().anyMatch(part -> part.value().kind() == Value.Kind.EXTERNAL)
                        && value.parts().stream().allMatch(part -> !isUsed(value, part) || isSilent(part.value())));
    }

    /** Whether an object is the only one of its class in the question. */
    boolean isOnlyInstance(Value object) {
        return objects.getOrDefault(object.text(), List.of()).size() <= 1;
    }

    /** Writes a value, with all components if {@code isComplete} is set. */
    String of(Value value, boolean isComplete) {
        return switch (value.kind()) {
            case NUMBER -> LIMITS.getOrDefault(value.text(), value.text());
            case CONSTANT, LITERAL -> value.text();
            case STRING -> '"' + escaped(value.text()) + '"';
            case LIST -> "[" + elements(value, isComplete) + "]";
            case SET -> "{" + elements(value, true) + "}";
            case OPTIONAL ->
                value.parts().isEmpty() ? "Optional.empty" : "Optional[" + elements(value, isComplete) + "]";
            case MAP -> map(value, isComplete);
            case RECORD -> record(value, isComplete || names.contains(value.text()));
            case EXCEPTION, ERROR -> value.simpleName();
            case OWN_OBJECT ->
                isOnlyInstance(value)
                        ? "the " + value.simpleName()
                        : value.simpleName() + " #" + (objects.get(value.text()).indexOf(value) + 1);
            case EXTERNAL -> OMITTED;
            case OWN_LAMBDA, UNKNOWN -> UNKNOWN;
        };
    }

    private String elements(Value value, boolean isComplete) {
        return value.parts().stream().map(part -> of(part.value(), isComplete)).collect(Collectors.joining(", "));
    }

    private String map(Value value, boolean isComplete) {
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < value.parts().size(); i += 2) {
            entries.add(of(value.parts().get(i).value(), true) + ": "
                    + of(value.parts().get(i + 1).value(), isComplete));
        }
        return "{" + String.join(", ", entries) + "}";
    }

    private String record(Value value, boolean isComplete) {
        List<String> shown = new ArrayList<>();
        for (Value.Part part : value.parts()) {
            if ((isComplete || isUsed(value, part)) && !isSilent(part.value())) {
                shown.add(part.name() + "=" + of(part.value(), isComplete));
            }
        }
        if (shown.size() < value.parts().size()) {
            shown.add(OMITTED);
        }
        return value.simpleName() + "[" + String.join(", ", shown) + "]";
    }

    private boolean isUsed(Value record, Value.Part component) {
        return names.contains(component.name()) || names.contains(record.text() + "." + component.name());
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace(UNKNOWN, "\\0");
    }
}
