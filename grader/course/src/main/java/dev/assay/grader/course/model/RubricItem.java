package dev.assay.grader.course.model;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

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
                    + "|^missing (?:javadoc|comments|files?|tests|readme)");

    /** A maximum or a unit after a name, as in "Report (20)", "Report / 20" or "Report points". */
    private static final Pattern SCALE = Pattern.compile(
            "(?i)(?:[(\\[][^(\\[]*\\d[^(\\[]*|(?:/|out of|max\\.?) *\\d+|(?:\\b\\d+ *|[ _(])(?:pts|points|marks|score)\\W*)$");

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

    /** Whether a name ends in a maximum or a unit, as "Report (20)" does. */
    public static boolean statesScale(String name) {
        return SCALE.matcher(name).find();
    }

    /** Whether two names differ only in spaces, punctuation or a stated maximum. "Part (1)" and "Part (2)" do not. */
    public static boolean areSpellingsOfOne(String one, String other) {
        String stem = spelling(SCALE.matcher(one).replaceFirst(""));
        return spelling(one).equals(spelling(other))
                || (!stem.isEmpty()
                        && stem.equals(spelling(SCALE.matcher(other).replaceFirst("")))
                        && (stem.equals(spelling(one))
                                || stem.equals(spelling(other))
                                || one.replaceAll("\\D", "").equals(other.replaceAll("\\D", ""))));
    }

    /** Drops a unit, and keeps "1.1" apart from "11". */
    private static String spelling(String name) {
        return Names.letters(
                name.replaceFirst("(?i)[ _](?:pts|points|marks|score)$", "").replaceAll("(?<=\\d)\\W(?=\\d)", "x"));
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
