package dev.assay.labs.raftkv;

/**
 * A server's reply to a request.
 *
 * @param <A> the machine's answers
 * @param status not null
 * @param answer the machine's answer if the status is {@link ReplyStatus#DONE}, otherwise null
 */
public record ServerReply<A>(ReplyStatus status, A answer) {
    /** Throws {@link IllegalArgumentException} if status and answer do not go together. */
    public ServerReply {
        if (status == null || (status == ReplyStatus.DONE) != (answer != null)) {
            throw new IllegalArgumentException("a ServerReply needs a status, and has an answer only for DONE");
        }
    }

    /** {@link ReplyStatus#DONE}, with the machine's answer. */
    public static <A> ServerReply<A> done(A answer) {
        return new ServerReply<>(ReplyStatus.DONE, answer);
    }

    /** {@link ReplyStatus#ELSEWHERE}. */
    public static <A> ServerReply<A> elsewhere() {
        return new ServerReply<>(ReplyStatus.ELSEWHERE, null);
    }

    /** {@link ReplyStatus#UNKNOWN}. */
    public static <A> ServerReply<A> unknown() {
        return new ServerReply<>(ReplyStatus.UNKNOWN, null);
    }
}
