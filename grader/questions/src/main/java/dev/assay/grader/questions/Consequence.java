package dev.assay.grader.questions;

/**
 * What goes wrong, as a student may read it.
 *
 * @param id the same for all sentences that differ only in their values
 * @param rule the rule's short name
 * @param words a sentence about it
 * @param testId the test that says so
 * @param form what kind of sentence that is
 */
record Consequence(String id, String rule, String words, String testId, Form form) {
    /** What kind of sentence can be told of a failure, the best first. */
    enum Form {
        /** The test's own, and short enough to be one of four answers. */
        BRIEF,
        /** The test's own; it can be quoted in a question only. */
        LONG,
        /** That a test fails, and more: the student has its source, or is told which result is wrong. */
        TITLE,
        /** That a hidden test fails, perhaps with an exception. What it does, only its title tells. */
        BARE_TITLE
    }

    /** The id of all that are known by the title of this test alone. */
    static String titleId(String testId) {
        return "title of " + testId;
    }

    /** In place of one, for a question that is not about a failure. */
    static Consequence none(String id) {
        return new Consequence(id, "", "", "", Form.BRIEF);
    }

    boolean isBrief() {
        return form == Form.BRIEF;
    }

    boolean isTitle() {
        return form == Form.TITLE || form == Form.BARE_TITLE;
    }
}
