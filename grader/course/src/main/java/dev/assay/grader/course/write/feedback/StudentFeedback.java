package dev.assay.grader.course.write.feedback;

import dev.assay.grader.input.io.Bundle;
import java.util.List;

/**
 * What one student gets back.
 *
 * @param standaloneText the short text without references to the other files
 * @param cell that text, shortened to fit a spreadsheet
 * @param files all files, by their paths: the text, the report, recordings of failures
 * @param areBare for each failure, whether it says only that an assertion failed
 */
public record StudentFeedback(String standaloneText, String cell, Bundle files, List<Boolean> areBare) {
    /** The name of the short text. */
    public static final String TEXT = "feedback.txt";
    /** The name of the report. */
    public static final String PAGE = "report.html";

    /** The name of the page with the student's code and the markers' comments. It exists only if there are comments. */
    public static final String REVIEW = "review.html";
}
