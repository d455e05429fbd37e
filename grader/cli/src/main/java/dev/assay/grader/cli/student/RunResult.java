package dev.assay.grader.cli.student;

import java.util.Optional;

/**
 * How a check or a stress search ended.
 *
 * @param findings empty if it has no test results to show
 */
record RunResult(int exitCode, Optional<Findings> findings) {
    static RunResult of(int exitCode) {
        return new RunResult(exitCode, Optional.empty());
    }
}
