package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.model.Student;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.score.Scorecard;
import java.util.Optional;

/**
 * What one student gets back.
 *
 * @param standaloneText the short text without references to the other files
 * @param files all files, by their paths: the text, the report, recordings of failures
 * @param card the results as the student sees them; empty if there are none
 */
record StudentFeedback(Student student, String standaloneText, Bundle files, Optional<Scorecard> card) {
    /** The name of the short text. */
    static final String TEXT = "feedback.txt";
    /** The name of the report. */
    static final String PAGE = "report.html";
}
