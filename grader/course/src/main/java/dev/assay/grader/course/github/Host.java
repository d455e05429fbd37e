package dev.assay.grader.course.github;

import dev.assay.grader.input.io.ErrorOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The programs and the clock through which this package reaches GitHub. Tests simulate both. */
interface Host {
    record Output(int exitCode, String out, String err) {
        String firstErrorLine() {
            return ErrorOutput.firstError(err).orElse("exit code " + exitCode);
        }
    }

    Output run(List<String> command, String input) throws GitHubException;

    Instant now();

    /** Returns at once if the time is negative. */
    void pause(Duration time) throws GitHubException;
}
