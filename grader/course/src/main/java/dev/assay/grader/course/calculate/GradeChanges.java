package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.ReportedGrade.Input;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.Wording;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which final grades differ between two states of a term, and why. */
public final class GradeChanges {
    static final String NO_GRADE = "-";

    /** Stands for a grade that does not exist. */
    public static final ReportedGrade NONE = new ReportedGrade(NO_GRADE, Map.of());

    /**
     * A final grade that has changed.
     *
     * @param whyGone present if the term no longer has this student or lab
     */
    public record Change(ReportedGrade.Key key, ReportedGrade old, ReportedGrade now, Optional<String> whyGone) {
        /** Whether the student had no released grade, and has points. */
        public boolean isFirst() {
            return (old.value().equals(NO_GRADE) || old.isUnreleased()) && isNumber(now.value());
        }

        /** The points gained, in hundredths; 0 unless both grades are points out of the same maximum. */
        public int gain() {
            boolean isSameScale =
                    Objects.equals(old.inputs().get("maxPoints"), now.inputs().get("maxPoints"));
            return isSameScale && isNumber(old.value()) && isNumber(now.value())
                    ? new BigDecimal(now.value())
                            .subtract(new BigDecimal(old.value()))
                            .movePointRight(2)
                            .intValueExact()
                    : 0;
        }

        /** Whether the grade is the 0 for missing work. */
        public boolean isForMissingWork() {
            return isNumber(now.value()) && now.inputs().containsKey(Step.MISSING);
        }

        /** Every step that differs, as in "chat  bo  48 -> 44  points for report: 9 -> 5 (reports.csv, row 7)". */
        public String details() {
            return Wording.oneLine("%s  %s  %s -> %s  %s"
                    .formatted(
                            key.labId(),
                            key.studentId(),
                            old.value(),
                            now.value(),
                            whyGone.orElseGet(() -> cause(old, now))));
        }

        /** For example "chat: bo's grade changes from 48 to 44, because the score is 44 instead of 48." */
        public String sentence(String student) {
            String change = old.value().equals(NO_GRADE)
                    ? "is " + now.value()
                    : "changes from %s to %s".formatted(shown(old), shown(now));
            List<String> reasons = whyGone.map(List::of).orElseGet(() -> new ChangeReasons(old, now).clauses());
            StringBuilder text = new StringBuilder("%s: %s's grade %s".formatted(key.labId(), student, change));
            for (int i = 0; i < reasons.size(); i++) {
                text.append(i == 0 ? ", because " : i == reasons.size() - 1 ? ", and " : ", ")
                        .append(reasons.get(i));
            }
            return Wording.oneLine(text + ".");
        }

        private String shown(ReportedGrade grade) {
            if (old.value().equals(now.value()) && grade.inputs().containsKey("maxPoints")) {
                return grade.value() + "/" + grade.inputs().get("maxPoints").value();
            }
            return grade.value().equals(NO_GRADE) ? "none" : grade.value();
        }
    }

    private GradeChanges() {}

    /** The grades of a term, as if none had been released before. */
    public static Map<ReportedGrade.Key, ReportedGrade> of(Term term) {
        Map<ReportedGrade.Key, ReportedGrade> grades = new HashMap<>();
        for (Mark mark : term.marks()) {
            Map<String, Input> inputs = new LinkedHashMap<>();
            mark.steps().forEach(step -> inputs.put(step.topic(), new Input(step.value(), step.source())));
            inputs.put("maxPoints", new Input(StoredScore.points(mark.lab().maxPoints()), CourseFile.NAME));
            grades.put(
                    new ReportedGrade.Key(mark.labId(), mark.student().id()),
                    new ReportedGrade(
                            mark.isExcused()
                                    ? "excused"
                                    : mark.points().map(StoredScore::points).orElse(NONE.value()),
                            inputs,
                            term.isWithheld(mark) || (mark.points().isEmpty() && !mark.isExcused()),
                            mark.attempt()
                                    .map(one -> Map.of(one.fingerprint(), one.points()))
                                    .orElse(Map.of()),
                            mark.attempt().map(Attempt::upload).orElse("")));
        }
        return grades;
    }

    /** The same grades, of which those count as released that are released in {@code other}. */
    public static Map<ReportedGrade.Key, ReportedGrade> withReleases(
            Map<ReportedGrade.Key, ReportedGrade> grades, Map<ReportedGrade.Key, ReportedGrade> other) {
        Map<ReportedGrade.Key, ReportedGrade> all = new HashMap<>(grades);
        all.replaceAll((key, grade) -> other.getOrDefault(key, grade).isUnreleased() ? grade : grade.released());
        return all;
    }

    /** The same for the grades at a command's start. One that no update has reported has an unknown past, and counts as released. */
    public static Map<ReportedGrade.Key, ReportedGrade> withPast(
            Map<ReportedGrade.Key, ReportedGrade> grades, Map<ReportedGrade.Key, ReportedGrade> reported) {
        Map<ReportedGrade.Key, ReportedGrade> all = withReleases(grades, reported);
        all.replaceAll(
                (key, grade) -> reported.containsKey(key) || grade.value().equals(NO_GRADE) ? grade : grade.released());
        return all;
    }

    /** The changed grades, by lab and then by student. */
    public static SortedMap<ReportedGrade.Key, Change> between(
            Map<ReportedGrade.Key, ReportedGrade> before, Map<ReportedGrade.Key, ReportedGrade> after) {
        SortedMap<ReportedGrade.Key, Change> changes = new TreeMap<>(
                Comparator.comparing(ReportedGrade.Key::labId).thenComparing(ReportedGrade.Key::studentId));
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .forEach(key -> {
                    ReportedGrade old = before.getOrDefault(key, NONE);
                    ReportedGrade now = after.getOrDefault(key, NONE);
                    // Another maximum changes the grade that a platform gets.
                    if (!old.value().equals(now.value())
                            || (!now.value().equals(NONE.value())
                                    && !now.inputs()
                                            .get("maxPoints")
                                            .equals(old.inputs().get("maxPoints")))) {
                        changes.put(key, new Change(key, old, now, whyGone(key, after.keySet())));
                    }
                });
        return changes;
    }

    private static Optional<String> whyGone(ReportedGrade.Key key, Set<ReportedGrade.Key> present) {
        if (present.contains(key)) {
            return Optional.empty();
        }
        return Optional.of(
                present.stream().anyMatch(other -> other.labId().equals(key.labId()))
                        ? "the student is dropped, joined with another id, or no longer in any file"
                        : "the lab has no submissions or was removed");
    }

    /**
     * Whether a grade has manual points that were read while another attempt counted.
     *
     * @param reported the grade after the previous update
     * @param start the grade before this update, which reads rubrics before submissions
     */
    public static boolean needsMarkingAgain(ReportedGrade reported, ReportedGrade start, ReportedGrade now) {
        Predicate<ReportedGrade> isOther = old -> !sources(old).equals(sources(now))
                || (!old.upload().isEmpty() && !old.upload().equals(now.upload()));
        boolean hasChanged = (hasManualPoints(reported) && isOther.test(reported))
                || ((hasManualPoints(start) || sources(start).isPresent()) && isOther.test(start));
        boolean isSet = now.inputs().containsKey("set by the instructor");
        return hasChanged && hasManualPoints(now) && sources(now).isPresent() && !isSet;
    }

    private static boolean hasManualPoints(ReportedGrade grade) {
        return grade.inputs().keySet().stream().anyMatch(topic -> topic.startsWith("points for "));
    }

    private static Optional<String> sources(ReportedGrade grade) {
        return Optional.of(ChangeReasons.digestAndTime(grade).getFirst())
                .filter(_ -> grade.inputs().containsKey(Step.SCORE));
    }

    static boolean isNumber(String value) {
        return value.matches("-?[0-9.]+");
    }

    private static String cause(ReportedGrade old, ReportedGrade now) {
        boolean isFirst = old.value().equals(NONE.value()) && !old.inputs().containsKey(Step.DEADLINE);
        List<String> causes = new ArrayList<>();
        now.inputs().forEach((topic, input) -> {
            Optional<String> before = Optional.ofNullable(old.inputs().get(topic))
                    .map(Input::value)
                    .filter(_ -> !isFirst);
            String source = input.source().isEmpty() ? "" : " (" + input.source() + ")";
            if (isFirst && topic.equals(Step.ATTEMPT) && !source.isEmpty()) {
                causes.add("new attempt" + source);
            } else if (!before.equals(Optional.of(input.value()))
                    && !(isFirst && List.of(Step.DEADLINE, "maxPoints").contains(topic))) {
                causes.add(topic + ": " + before.map(value -> value + " -> ").orElse("") + input.value() + source);
            }
        });
        old.inputs().forEach((topic, input) -> {
            if (!now.inputs().containsKey(topic)
                    && !now.value().equals("excused")
                    && (now.inputs().containsKey(Step.SCORE)
                            || !List.of(Step.DEADLINE, Step.SCORE, Step.SCALE).contains(topic))) {
                causes.add(topic + ": " + input.value() + " -> none"
                        + (input.source().isEmpty() ? "" : " (was " + input.source() + ")"));
            }
        });
        return String.join("; ", causes);
    }
}
