package dev.assay.labs.primarybackup;

import java.util.Objects;

/**
 * The result of an operation, sent to its client.
 *
 * @param number the number of the {@link Request}
 * @param value the key's value immediately after the operation; not null
 */
public record Reply(long number, String value) {
    /** Rejects null. */
    public Reply {
        Objects.requireNonNull(value, "value");
    }
}
