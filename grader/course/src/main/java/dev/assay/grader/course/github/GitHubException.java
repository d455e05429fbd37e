package dev.assay.grader.course.github;

/** A request to GitHub failed. The next run repeats it. */
public final class GitHubException extends Exception {
    private static final long serialVersionUID = 1;

    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int UNPROCESSABLE = 422;

    private final int status;

    GitHubException(String message) {
        this(message, 0);
    }

    GitHubException(String message, Throwable cause) {
        super(message, cause);
        status = 0;
    }

    GitHubException(String message, int status) {
        super(message);
        this.status = status;
    }

    /** The HTTP status; 0 if there was no response, or a rate limit. */
    int status() {
        return status;
    }
}
