package dev.assay.grader.cli.course;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ParameterException;

/** Adds the options and commands to the gradebook's messages, which are worded for any interface. */
final class Hints {
    private Hints() {}

    /** Runs a command, which ends with exit code 2 if an operation refuses its request. */
    static int execute(CommandLine.ParseResult parsed) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw new ParameterException(e.getCommandLine(), added(refusal.topic(), refusal.getMessage()));
            }
            throw e;
        }
    }

    static String added(Topic topic, String message) {
        return message
                + switch (topic) {
                    case STUDENT -> "; `assay class status` lists the students";
                    case SUBMISSION -> "; select one with --submission";
                    case GROUP -> "; --group applies a change to every member of a group";
                    case TEST -> " (omit --test for the total, and give --computed to remove a correction)";
                    case HISTORY -> "; `assay class history` lists the actions and runs";
                    case SANDBOX -> " by adding --allow-no-sandbox";
                    case LAB, POINTS, REASON, PROBLEM, COURSE_FILE -> "";
                };
    }
}
