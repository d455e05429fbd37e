package dev.assay.exam.protocol;

import java.util.List;

/**
 * A test has ended.
 *
 * @param testId the test's id
 * @param status how
 * @param rule the rule that was broken; empty if the test has passed
 * @param message one sentence or more about it; empty if the test has passed
 * @param file the student's file in which it happened ({@code raft/RaftServer.java}); empty if that is not known
 * @param line the line in that file, counted from 1; 0 if that is not known
 * @param schedule the index of the schedule that failed, counted from 0; -1 if there is none
 * @param schedulesRun how many schedules were begun
 * @param fuelSpent how much fuel student code has spent
 * @param statement the message as fixed text without values; empty if there is none
 * @param hint advice for this particular failure; empty if there is none
 * @param stubs the {@linkplain #stubId stubs} that a failed test has reached, in that order
 */
public record Finished(
        String testId,
        Status status,
        String rule,
        String message,
        String file,
        int line,
        int schedule,
        int schedulesRun,
        long fuelSpent,
        String statement,
        String hint,
        List<String> stubs)
        implements Frame {
    /** How many stubs a result can name. */
    public static final int MAX_STUBS = 64;

    /** Ends the message of a failure that Assay could not shrink or record because of a bug of its own. */
    public static final String TRACE_MISSING =
            " The trace of this failure is missing because of an error in Assay. The verdict is not affected.";

    /** In a graded test's message, precedes the id and title of the stress test that found the failure. */
    public static final String IN_WORKLOAD = " This happened in the workload of stress test ";

    /** A result without a statement and a hint. */
    public Finished(
            String testId, Status status, String rule, String message, String file, int line, int schedule,
            int schedulesRun, long fuelSpent) {
        this(testId, status, rule, message, file, line, schedule, schedulesRun, fuelSpent, "", "");
    }

    /** A result without stubs. */
    public Finished(
            String testId, Status status, String rule, String message, String file, int line, int schedule,
            int schedulesRun, long fuelSpent, String statement, String hint) {
        this(testId, status, rule, message, file, line, schedule, schedulesRun, fuelSpent, statement, hint, List.of());
    }

    /** Identifies a stub of the skeleton by its place in the submission. */
    public static String stubId(String className, String methodName, int line) {
        return className + "#" + methodName + ":" + line;
    }

    /** The same verdict with the stubs that the test has reached. */
    public Finished reaching(List<String> reached) {
        return new Finished(
                testId, status, rule, message, file, line, schedule, schedulesRun, fuelSpent, statement, hint, reached);
    }

    /** How a test can end. */
    public enum Status {
        /** Every schedule kept every rule. */
        PASSED,
        /** A rule was broken. */
        FAILED,
        /** Student code has used up its fuel, its memory or its stack. */
        SPENT,
        /** The test itself is broken: nothing is said about the submission. */
        TROUBLE
    }

    /** The same verdict with another sentence about it. */
    public Finished saying(String other) {
        return new Finished(
                testId, status, rule, other, file, line, schedule, schedulesRun, fuelSpent, statement, hint, stubs);
    }

    /** The same test, passed. */
    public Finished asPassed() {
        return new Finished(testId, Status.PASSED, "", "", "", 0, -1, schedulesRun, fuelSpent);
    }
}
