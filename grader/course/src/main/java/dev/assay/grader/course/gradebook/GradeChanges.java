package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.StoredScore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Says which final grades differ between two states of a term, and why. */
public final class GradeChanges {
    private static final Grade NONE = new Grade("-", Map.of());

    private GradeChanges() {}

    /** Identifies a final grade. */
    public record Key(String labId, String studentId) {}

    /** A step's value and source. The names of the components are stored. */
    public record Input(String value, String source) {}

    /**
     * What is remembered of a final grade. The names of the components are stored.
     *
     * @param value the points, "excused", or "-" if there are none
     * @param inputs by the topic of each step
     */
    public record Grade(String value, Map<String, Input> inputs) {
        /** The same grade with other texts. */
        public Grade redacted(UnaryOperator<String> redact) {
            Map<String, Input> redacted = new LinkedHashMap<>();
            inputs.forEach((topic, input) -> redacted.put(
                    redact.apply(topic), new Input(redact.apply(input.value()), redact.apply(input.source()))));
            return new Grade(value, redacted);
        }
    }

    /** The grades of a term. */
    public static Map<Key, Grade> of(Term term) {
        Map<Key, Grade> grades = new HashMap<>();
        for (Mark mark : term.marks()) {
            Map<String, Input> inputs = new LinkedHashMap<>();
            mark.steps().forEach(step -> inputs.put(step.topic(), new Input(step.value(), step.source())));
            inputs.put("maxPoints", new Input(StoredScore.points(mark.lab().maxPoints()), CourseFile.NAME));
            grades.put(
                    new Key(mark.labId(), mark.student().id()),
                    new Grade(
                            mark.isExcused()
                                    ? "excused"
                                    : mark.points().map(StoredScore::points).orElse(NONE.value()),
                            inputs));
        }
        return grades;
    }

    /** A line for each changed grade, such as "chat  bo  48 -> 44  points for report: 9 -> 5 (reports.csv, row 7)". */
    public static SortedMap<Key, String> between(Map<Key, Grade> before, Map<Key, Grade> after) {
        SortedMap<Key, String> lines =
                new TreeMap<>(Comparator.comparing(Key::labId).thenComparing(Key::studentId));
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .forEach(key -> {
                    Grade old = before.getOrDefault(key, NONE);
                    Grade now = after.getOrDefault(key, NONE);
                    // Another maximum changes the grade that a platform gets.
                    if (!old.value().equals(now.value())
                            || (!now.value().equals(NONE.value())
                                    && !now.inputs()
                                            .get("maxPoints")
                                            .equals(old.inputs().get("maxPoints")))) {
                        lines.put(
                                key,
                                Step.oneLine("%s  %s  %s -> %s  %s"
                                        .formatted(
                                                key.labId(),
                                                key.studentId(),
                                                old.value(),
                                                now.value(),
                                                after.containsKey(key)
                                                        ? cause(old, now)
                                                        : after.keySet().stream()
                                                                        .anyMatch(other -> other.labId()
                                                                                .equals(key.labId()))
                                                                ? "dropped, joined with another id, or no longer in any file"
                                                                : "the lab has no submissions or was removed")));
                    }
                });
        return lines;
    }

    private static String cause(Grade old, Grade now) {
        boolean isFirst = old.value().equals(NONE.value()) && !old.inputs().containsKey("deadline");
        List<String> causes = new ArrayList<>();
        now.inputs().forEach((topic, input) -> {
            Optional<String> before = Optional.ofNullable(old.inputs().get(topic))
                    .map(Input::value)
                    .filter(_ -> !isFirst);
            String source = input.source().isEmpty() ? "" : " (" + input.source() + ")";
            if (isFirst && topic.equals("attempt") && !source.isEmpty()) {
                causes.add("new attempt" + source);
            } else if (!before.equals(Optional.of(input.value()))
                    && !(isFirst && List.of("deadline", "maxPoints").contains(topic))) {
                causes.add(topic + ": " + before.map(value -> value + " -> ").orElse("") + input.value() + source);
            }
        });
        old.inputs().forEach((topic, input) -> {
            if (!now.inputs().containsKey(topic)
                    && !now.value().equals("excused")
                    && (now.inputs().containsKey("score")
                            || !List.of("deadline", "score", "tests are worth").contains(topic))) {
                causes.add(topic + ": " + input.value() + " -> none"
                        + (input.source().isEmpty() ? "" : " (was " + input.source() + ")"));
            }
        });
        return String.join("; ", causes);
    }
}
