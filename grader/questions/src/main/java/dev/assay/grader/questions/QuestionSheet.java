package dev.assay.grader.questions;

import java.util.List;

/**
 * The questions to one student.
 *
 * @param labId the lab's id
 * @param labTitle what people call the lab
 * @param student what people call the student; empty if nobody has said
 * @param submission the digest of what was handed in
 * @param tests ids of the short tests: none of them says a wrong answer to what goes wrong with a change
 * @param questions from easy to hard
 */
public record QuestionSheet(
        String labId,
        String labTitle,
        String student,
        String submission,
        List<String> tests,
        List<Question> questions) {
    /** What students have to be told, for questions speak of it. */
    public static final String SHORT_TEST = "A short test is a test of the lab that runs one small case.";

    /** So many digits of a digest tell submissions of a class apart. */
    private static final int DIGITS = 12;

    /** Copies the lists. */
    public QuestionSheet {
        tests = List.copyOf(tests);
        questions = List.copyOf(questions);
    }

    /** What the sheet is called: the lab, and whose it is. */
    public String title() {
        return student.isEmpty() ? labTitle : "%s: %s".formatted(labTitle, student);
    }

    /** The beginning of the submission's digest. */
    public String submissionMark() {
        return submission.substring(0, Math.min(submission.length(), DIGITS));
    }
}
