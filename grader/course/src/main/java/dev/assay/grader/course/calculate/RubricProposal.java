package dev.assay.grader.course.calculate;

import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What Assay assumes about a rubric that is not declared, and the declaration that it proposes. */
public final class RubricProposal {
    private static final Pattern STATED_MAXIMUM = Pattern.compile(
            "(?i)(?:[(/]|\\bout of) *(?:max\\.? *)?(\\d{1,3})(?:\\.0+)? *(?:pts|points|marks|max)?\\)?$");

    private RubricProposal() {}

    /** The formula as it is applied now, such as "tests + Report + Demo". */
    public static String formula(List<Rubric.Row> rows) {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        return "tests"
                + rows.stream()
                        .map(Rubric.Row::item)
                        .filter(seen::add)
                        .map(" + "::concat)
                        .collect(Collectors.joining());
    }

    /**
     * The field {@code items}, ready to paste. A maximum is the one in the title, or else the highest value so far.
     *
     * @param reserved the hundredths of a point that the tests leave; a single item gets them all
     */
    public static String items(List<Rubric.Row> rows, List<Rubric.Flaw> flaws, int reserved) {
        Map<String, IntSummaryStatistics> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<Rubric.Row> cells = new ArrayList<>(rows);
        for (Rubric.Flaw flaw : flaws) {
            if (flaw.kind() == Rubric.Flaw.Kind.UNCOUNTED) {
                cells.add(flaw.cell());
            } else if (flaw.kind() != Rubric.Flaw.Kind.INVALID) {
                fields.put(flaw.cell().item(), "\"ignore\": true");
            }
        }
        cells.stream()
                .filter(cell -> !fields.containsKey(cell.item()))
                .forEach(cell -> cell.points()
                        .ifPresent(values.computeIfAbsent(cell.item(), _ -> new IntSummaryStatistics())::accept));
        long most = values.values().stream()
                .mapToLong(IntSummaryStatistics::getCount)
                .max()
                .orElse(0);
        values.forEach((item, all) -> {
            int min = Math.min(0, all.getMin());
            int max = Math.max(0, all.getMax());
            boolean isDeduction = RubricItem.soundsLikeDeduction(item)
                    || (min < 0 && max == 0)
                    || flaws.stream()
                            .map(Rubric.Flaw::cell)
                            .anyMatch(cell -> cell.recipient().isEmpty()
                                    && cell.item().equals(item)
                                    && cell.points().orElse(0) < 0);
            Matcher stated = STATED_MAXIMUM.matcher(item);
            int limit = stated.find()
                    ? Integer.parseInt(stated.group(1)) * 100
                    : isDeduction ? Math.max(max, -min) : Math.max(max, values.size() == 1 ? reserved : 0);
            fields.put(
                    item,
                    (min < 0 && !isDeduction ? "\"min\": " + StoredScore.points(min) + ", " : "")
                            + "\"max\": " + StoredScore.points(limit)
                            + (isDeduction ? ", \"deduction\": true" : "")
                            + (isDeduction || 2 * all.getCount() <= most ? ", \"optional\": true" : ""));
        });
        return fields.entrySet().stream()
                .map(field -> new JsonPrimitive(field.getKey().equals(Rubric.UNNAMED_ITEM) ? "points" : field.getKey())
                        + ": {" + field.getValue() + "}")
                .collect(Collectors.joining(", ", "\"items\": {", "}"));
    }
}
