package dev.assay.grader.questions;

/**
 * What goes wrong, as a student may read it.
 *
 * @param id the same for all sentences that differ only in their values
 * @param rule the rule's short name
 * @param words a sentence about it
 * @param testId the test that says so
 */
record Consequence(String id, String rule, String words, String testId) {
    private static final String TITLE = "title of ";

    /** That a test fails, where no more can be told. */
    static Consequence ofTitle(String testId, String title, String rule) {
        return new Consequence(TITLE + testId, rule, "The test \u201c%s\u201d fails.".formatted(title), testId);
    }

    /** Whether it is known by the title of its test alone. */
    boolean isTitle() {
        return id.startsWith(TITLE);
    }
}
