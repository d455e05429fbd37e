package dev.assay.grader.course.calculate;

import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Proposes a declaration for a rubric. It guesses, so nothing counts before staff have pasted it into the course file. */
final class RubricProposal {
    private static final Pattern STATED_MAXIMUM = Pattern.compile(
            "(?i)(?:[(/]|\\bout of) *(?:max\\.? *)?(\\d{1,3})(?:\\.0+)? *(?:pts|points|marks|max)?\\)?$");

    /** The usual titles of totals, maximums and markers' records. */
    private static final Pattern NO_POINTS = Pattern.compile("(?i).*\\b(?:(?:sub)?total|sum|summe|gesamt\\p{L}*)\\b.*"
            + "|(?:final|overall)(?: points| marks?)?|(?:final |overall )?(?:score|grade|result|percent|%)|net|punkte"
            + "|max(?:imum)?(?: points| marks| score)?|\\D*\\b(?:out of|possible|max|maximum)|of|von|/|weight"
            + "|grader|ta|date|days late|late days|attempts?|year|semester|timestamp|(?:view|submission) count");

    private RubricProposal() {}

    /**
     * The whole field {@code items}, ready to paste. The items of the course file stay as they are.
     *
     * @param reserved the hundredths of a point that the tests leave; a single item gets them all
     */
    static String items(List<RubricItem> declared, List<Rubric.Row> rows, List<Rubric.Flaw> flaws, int reserved) {
        Map<String, RubricItem> items = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        declared.stream()
                .filter(item -> item.kind() != RubricItem.Kind.AS_WRITTEN)
                .forEach(item -> items.put(item.name(), item));
        List<Rubric.Row> cells = new ArrayList<>(rows);
        for (Rubric.Flaw flaw : flaws) {
            switch (flaw.kind()) {
                case UNCOUNTED -> cells.add(flaw.cell());
                case TOTAL, IGNORED ->
                    items.putIfAbsent(flaw.cell().item(), ignored(flaw.cell().item()));
                case INVALID -> {}
            }
        }
        Map<String, IntSummaryStatistics> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        cells.forEach(cell ->
                cell.points().ifPresent(values.computeIfAbsent(cell.item(), _ -> new IntSummaryStatistics())::accept));
        Predicate<String> hasNoPoints =
                name -> NO_POINTS.matcher(name.replace('_', ' ')).matches();
        if (!values.keySet().stream().allMatch(hasNoPoints)) {
            values.keySet().stream().filter(hasNoPoints).forEach(name -> items.putIfAbsent(name, ignored(name)));
        }
        values.keySet()
                .removeIf(name -> items.containsKey(name) && items.get(name).kind() == RubricItem.Kind.IGNORED);
        long most = values.values().stream()
                .mapToLong(IntSummaryStatistics::getCount)
                .max()
                .orElse(0);
        values.forEach((name, all) ->
                items.putIfAbsent(name, guess(name, all, most, values.size() == 1 ? reserved : 0)));
        return items.values().stream()
                .map(item -> new JsonPrimitive(item.name()) + ": {" + fields(item) + "}")
                .collect(Collectors.joining(", ", "\"items\": {", "}"));
    }

    private static RubricItem ignored(String name) {
        return RubricItem.named(name, RubricItem.Kind.IGNORED);
    }

    /**
     * The maximum is the one in the title, or else the highest value so far. An item that nobody has marked yet is
     * required, and one that few students have is optional.
     *
     * @param most how many values the most frequent item has
     */
    private static RubricItem guess(String name, IntSummaryStatistics values, long most, int lowestMaximum) {
        int min = Math.min(0, values.getMin());
        int max = Math.max(0, values.getMax());
        Matcher title = STATED_MAXIMUM.matcher(name);
        Optional<Integer> stated =
                title.find() ? Optional.of(Integer.parseInt(title.group(1)) * 100) : Optional.empty();
        if (RubricItem.soundsLikeDeduction(name) || (min < 0 && max == 0)) {
            return new RubricItem(name, RubricItem.Kind.DEDUCTION, 0, stated.orElse(Math.max(max, -min)), true);
        }
        boolean isRare = values.getCount() > 0 && 2 * values.getCount() <= most;
        return new RubricItem(name, RubricItem.Kind.POINTS, min, stated.orElse(Math.max(max, lowestMaximum)), isRare);
    }

    private static String fields(RubricItem item) {
        if (item.kind() == RubricItem.Kind.IGNORED) {
            return "\"ignore\": true";
        }
        return (item.min() != 0 ? "\"min\": " + StoredScore.points(item.min()) + ", " : "")
                + "\"max\": " + StoredScore.points(item.max())
                + (item.kind() == RubricItem.Kind.DEDUCTION ? ", \"deduction\": true" : "")
                + (item.isOptional() ? ", \"optional\": true" : "");
    }
}
