package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.model.Student;
import dev.assay.grader.publish.Bundle;

/**
 * What one student gets back.
 *
 * @param text the short text, which is among the files too
 * @param standaloneText the same without references to the other files
 * @param files all files, by their paths: the text, the report, recordings of failures
 */
record StudentFeedback(Student student, String text, String standaloneText, Bundle files) {
    /** The name of the short text. */
    static final String TEXT = "feedback.txt";
    /** The name of the report. */
    static final String PAGE = "report.html";
}
