package dev.assay.grader.course;

import java.util.Objects;

/**
 * An operation has refused a request, and has recorded no decision. The message names no option or form field. An
 * interface adds those according to the {@link Topic}.
 */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The part of a request that a message is about. */
    public enum Topic {
        STUDENT,
        LAB,
        SUBMISSION,
        GROUP,
        TEST,
        POINTS,
        REASON,
        HISTORY,
        PROBLEM,
        COURSE_FILE,
        SANDBOX
    }

    private final Topic topic;

    /** Throws a {@link NullPointerException} without a topic. */
    public Refusal(Topic topic, String message) {
        super(message);
        this.topic = Objects.requireNonNull(topic);
    }

    public Topic topic() {
        return topic;
    }
}
