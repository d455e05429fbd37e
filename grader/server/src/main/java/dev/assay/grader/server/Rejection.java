package dev.assay.grader.server;

import dev.assay.grader.course.Refusal;
import java.io.Serial;

/** Ends a request with an error page, or with an error object in the API. The message is for the visitor. */
final class Rejection extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    /** Each kind has its HTTP status, its code in the API, and the title of its page. */
    enum Kind {
        MALFORMED(400, "malformed", "This request cannot be used"),
        UNAUTHORIZED(401, "unauthorized", "You are not signed in"),
        FORBIDDEN(403, "forbidden", "This is not allowed"),
        CLOSED(403, "closed", "Uploads are closed"),
        NOT_FOUND(404, "not-found", "Page not found"),
        LATE(409, "late", "This upload is late"),
        CONFLICT(409, "conflict", "This is no longer possible"),
        TOO_LARGE(413, "too-large", "This is too large"),
        TOO_MANY(429, "too-many", "Too many requests"),
        UNAVAILABLE(503, "unavailable", "Please try again");

        final int status;
        final String code;
        final String title;

        Kind(int status, String code, String title) {
            this.status = status;
            this.code = code;
            this.title = title;
        }
    }

    private final Kind kind;

    Rejection(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    /** The one answer for what does not exist, is not released, or belongs to another member. */
    static Rejection notFound() {
        return new Rejection(Kind.NOT_FOUND, "There is nothing for you at this address.");
    }

    static Rejection malformed(String message) {
        return new Rejection(Kind.MALFORMED, message);
    }

    /** The answer for a decision, a mark or a request that the course has refused. */
    static Rejection of(Refusal refusal) {
        Kind kind = switch (refusal.topic()) {
            case REASON, POINTS, TEST -> Kind.MALFORMED;
            default -> Kind.CONFLICT;
        };
        return new Rejection(kind, "Nothing was stored. " + sentence(refusal.getMessage()));
    }

    /** A message of the command line, which is not empty, as a sentence. */
    static String sentence(String message) {
        return Character.toUpperCase(message.charAt(0)) + message.substring(1) + (message.endsWith(".") ? "" : ".");
    }

    Kind kind() {
        return kind;
    }
}
