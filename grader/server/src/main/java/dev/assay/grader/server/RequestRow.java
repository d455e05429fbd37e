package dev.assay.grader.server;

import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.serving.RegradeRequest;

/**
 * A regrade request for the student's page and the marking page.
 *
 * @param answer empty while it is open
 */
record RequestRow(long number, String subject, String askedAt, String question, String answer) {
    static RequestRow of(RegradeRequest one, AssignmentText text) {
        return new RequestRow(
                one.question().number(),
                subject(one),
                text.time(one.question().time()),
                one.question().reason(),
                one.answer().map(Entry::reason).orElse(""));
    }

    static String subject(RegradeRequest one) {
        return (one.request().isAboutTest() ? "test " : "rubric item ")
                + one.request().subject();
    }
}
