package dev.assay.grader.cli.course;

import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.examine.Jobs;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code --jobs}: how many submissions are graded at the same time. */
final class JobsOption {
    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "0",
            description = "Number of submissions to grade in parallel (default: one per processor, as far as the memory allows).")
    private int jobs;

    /** @throws ParameterException if the option is negative */
    void validate(CommandSpec command) {
        if (jobs < 0) {
            throw new ParameterException(command.commandLine(), "--jobs is %d; it must be at least 1".formatted(jobs));
        }
    }

    /** At least 1, if the option is valid. */
    int count(List<Lab> labs) {
        return jobs == 0 ? Jobs.forLabs(labs) : jobs;
    }

    /** The same, but the default is at least {@code min}. */
    int countOr(int min, List<Lab> labs) {
        return jobs == 0 ? Math.max(min, count(labs)) : jobs;
    }
}
