package dev.assay.grader.cli.course;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code --jobs}: how many submissions are graded at the same time. */
final class JobsOption {
    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "0",
            description = "Number of submissions to grade in parallel (default: one per processor).")
    private int jobs;

    /**
     * At least 1.
     *
     * @throws ParameterException if the option is negative
     */
    int count(CommandSpec command) {
        if (jobs < 0) {
            throw new ParameterException(command.commandLine(), "--jobs is %d; it must be at least 1".formatted(jobs));
        }
        return jobs == 0 ? Runtime.getRuntime().availableProcessors() : jobs;
    }
}
