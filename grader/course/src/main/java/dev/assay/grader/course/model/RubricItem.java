package dev.assay.grader.course.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of a lab's {@code items} in the course file.
 *
 * @param name a column's title, or a value in the column {@code item}; case does not matter
 * @param min hundredths of a point, like {@code max}; for a deduction, both limit the amount that is subtracted
 * @param isOptional whether a student may have no points for it
 */
public record RubricItem(String name, Kind kind, int min, int max, boolean isOptional) {
    /** The most that an item can add or subtract, in hundredths of a point. */
    public static final int LIMIT = 100_000;

    private static final Pattern DEDUCTION = Pattern.compile(
            "(?iu)deduct|penalt|malus|abz[uü]g|\\bminus\\b|(?:points|marks) (?:off|lost)\\b|\\blost (?:points|marks)"
                    + "|^late(?:ness| submission)?$|plagiar|(?:mistakes|violations|(?:style|compiler?) errors)$|^errors$"
                    + "|^missing (?:javadoc|comments|files?|tests|readme)|[(\\[](?:max\\.? |up to )?[-−]\\d");

    private static final Pattern MAXIMUM =
            Pattern.compile("(?i)(?:[(\\[/]|out of|max|\\b(?=\\d+ *p))\\D{0,8}\\d[^(\\[/]*$");
    private static final Pattern UNIT = Pattern.compile("(?i)(?<!\\p{L})(?:pts|points|marks|score)\\W*$");

    /** What the course file says about an item. */
    public enum Kind {
        /** Only its name is given, so its numbers are added as they are. */
        LISTED,
        POINTS,
        /** Its numbers are subtracted, whatever their sign. */
        DEDUCTION,
        IGNORED
    }

    /** An item without a range. */
    public static RubricItem named(String name, Kind kind) {
        return new RubricItem(name, kind, -LIMIT, LIMIT, kind == Kind.IGNORED);
    }

    /** The item with this name; empty if there is none. */
    public static Optional<RubricItem> find(List<RubricItem> items, String name) {
        return items.stream().filter(item -> item.name.equalsIgnoreCase(name)).findFirst();
    }

    /** Whether the items are a complete declaration, and more than a list of names. */
    public static boolean areDeclared(List<RubricItem> items) {
        return items.stream().anyMatch(item -> item.kind != Kind.LISTED);
    }

    /** Whether a name is a reason to doubt that its points are meant to be added. */
    public static boolean soundsLikeDeduction(String name) {
        return DEDUCTION.matcher(name.replace('_', ' ')).find();
    }

    /** The pairs of names that differ only in spaces, punctuation, a unit, or a maximum that one of them states. */
    public static Stream<String> spelledTwice(List<String> names) {
        Map<String, String> first = names.stream().collect(Collectors.toMap(RubricItem::key, one -> one, (a, _) -> a));
        return names.stream()
                .flatMap(name -> Stream.of(name, MAXIMUM.matcher(name).replaceFirst(""))
                        .map(spelling -> first.getOrDefault(key(spelling), name))
                        .filter(other -> !other.equals(name))
                        .map(other -> other + " and " + name));
    }

    /** Keeps "1.1" apart from "11". */
    private static String key(String name) {
        return Names.letters(UNIT.matcher(name).replaceFirst("").replace('.', 'x'));
    }

    /** What a cell adds to the grade. */
    public int effect(int written) {
        return kind == Kind.DEDUCTION ? -Math.abs(written) : written;
    }

    /** Whether a cell is in the item's range. */
    public boolean allows(int written) {
        int amount = kind == Kind.DEDUCTION ? Math.abs(written) : written;
        return amount >= min && amount <= max;
    }
}
