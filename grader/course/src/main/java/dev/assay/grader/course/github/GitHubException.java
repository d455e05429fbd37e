package dev.assay.grader.course.github;

/** A request to GitHub failed. The next run repeats it. */
public final class GitHubException extends Exception {
    private static final long serialVersionUID = 1;

    GitHubException(String message) {
        super(message);
    }

    GitHubException(String message, Throwable cause) {
        super(message, cause);
    }
}
