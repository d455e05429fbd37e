package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Shortening a report never lets a student's text out of its code block. */
class CommitCommentTest {
    @Test
    void aShortReportIsUnchanged() {
        String report = "# Title\n\n```text\n@staff\n```\n";
        assertEquals(report, CommitComment.shortened(report));
    }

    @Test
    void aCutInsideACodeBlockClosesItWithItsOwnFence() {
        String text = CommitComment.shortened("# Title\n\n````text\n" + "```\n@staff <img>\n".repeat(9000) + "````\n");

        assertTrue(text.length() < 61_000);
        assertTrue(text.endsWith("\n````\n\nThe rest of the report is too long for a comment.\n"));
        assertFalse(text.replaceAll("(?ms)^````text$.*?^````$", "").contains("@staff"));
    }
}
