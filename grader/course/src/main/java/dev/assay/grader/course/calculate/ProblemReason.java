package dev.assay.grader.course.calculate;

import java.util.List;
import java.util.stream.Stream;

/** What a {@link Problem} is about: a doubt with calculable alternatives, or a type of problem that has none. */
public sealed interface ProblemReason permits DoubtReason, ProblemType {
    /** Every kind except a note withholds grades. */
    enum Kind {
        INCOMPLETE,
        STALE,
        CONFLICTING,
        IMPLAUSIBLE,
        INEFFECTIVE,
        NOTE
    }

    /** All reasons, in the order in which problems are listed. */
    static List<ProblemReason> all() {
        return Stream.<ProblemReason>concat(Stream.of(ProblemType.values()), Stream.of(DoubtReason.values()))
                .toList();
    }

    /** Part of stored acceptances. */
    String name();

    Kind kind();

    /** The message and, after a semicolon, the remedy. */
    String text();

    /** The message without the remedy. */
    default String message() {
        return text().split("; ", 2)[0];
    }

    /** Whether staff can accept it. */
    boolean isAcceptable();

    /** Whether it is about a student's own work, so that submitting again can fix it. Each case names the student. */
    boolean isUpToStudent();

    /** Whether it only says that ordinary grading or marking is not finished, so that nobody has to decide anything. */
    default boolean isProgress() {
        return false;
    }

    /** False for a note that only says that a rule of the course was applied. */
    default boolean needsAttention() {
        return this != ProblemType.LATER_DEADLINE && this != ProblemType.TOO_LATE;
    }
}
