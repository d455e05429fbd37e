package dev.assay.labs.primarybackup;

import java.util.Objects;

/**
 * A client's operation, sent to a server. A client has one operation in progress at a time, so a request with a higher
 * number shows that the client no longer waits for any earlier one.
 *
 * @param number identifies the operation among those of its client. It is 0 or more, and greater than the number of the
 *     client's previous operation. Numbers need not be consecutive, and different clients may use the same numbers.
 * @param operation not null
 */
public record Request(long number, Operation operation) {
    /** Rejects null. */
    public Request {
        Objects.requireNonNull(operation, "operation");
    }
}
