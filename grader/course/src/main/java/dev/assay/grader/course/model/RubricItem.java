package dev.assay.grader.course.model;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that markers give points for, as an entry of a lab's {@code items} in the course file declares it.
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

    /** How an item counts. The names are stored. */
    public enum Kind {
        /** The course file gives only its name, which declares nothing. */
        LISTED,
        /** A {@linkplain Setting#RUBRIC_ITEMS stored} item. Its numbers are added, and a blank cell is unmarked. */
        AS_WRITTEN,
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

    /** Whether the items are a declaration, and more than a list of names. */
    public static boolean areDeclared(List<RubricItem> items) {
        return items.stream().anyMatch(item -> item.kind != Kind.LISTED);
    }

    /**
     * The items that count in a lab. The course file takes precedence.
     *
     * @param stated the lab's {@code items} in the course file
     * @param stored the value of the lab's {@link Setting#RUBRIC_ITEMS}
     */
    public static List<RubricItem> declared(List<RubricItem> stated, Optional<String> stored) {
        List<RubricItem> own = areDeclared(stated) ? stated : List.of();
        Stream<RubricItem> others = stored.stream()
                .flatMap(json -> Stream.of(new Gson().fromJson(json, RubricItem[].class)))
                .filter(item -> find(own, item.name).isEmpty());
        return Stream.concat(own.stream(), others).toList();
    }

    /** The value to store as {@link Setting#RUBRIC_ITEMS}. */
    public static String toJson(List<RubricItem> items) {
        return new Gson().toJson(items);
    }

    /** Whether a name suggests a deduction. This improves a proposed declaration, and never decides how points count. */
    public static boolean soundsLikeDeduction(String name) {
        return DEDUCTION.matcher(name.replace('_', ' ')).find();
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
