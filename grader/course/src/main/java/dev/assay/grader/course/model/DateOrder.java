package dev.assay.grader.course.model;

/** What a course declares about dates such as 10/7/2026, for the files whose own dates do not show it. */
public enum DateOrder {
    DAY_FIRST("day-first"),
    MONTH_FIRST("month-first");

    /** Completes a message about an ambiguous date. */
    public static final String ADVICE = ", or add \"dateOrder\": \"month-first\" or \"day-first\" to the course file";

    private final String word;

    DateOrder(String word) {
        this.word = word;
    }

    /** The value of {@code dateOrder} in the course file. */
    public String word() {
        return word;
    }
}
