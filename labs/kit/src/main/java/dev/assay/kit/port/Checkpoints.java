package dev.assay.kit.port;

import java.util.Optional;

/**
 * Snapshots of state, each with a version. Each method is one round trip.
 *
 * <p><b>Failures.</b> A call may throw {@link Unavailable}, or {@link OutcomeUnknown} after 1,000 ms, in which case a
 * save may still take effect later. <b>Misuse.</b> A {@code null}, an empty key or a negative version causes an
 * {@link IllegalArgumentException}. State must be plain data, like a {@link Table}'s values, with its collections
 * declared as {@code List}, {@code Set} or {@code Map}. Any other state fails the test, with a message that says why.
 */
public interface Checkpoints {
    /** The newest snapshot under a key. */
    <S extends Record> Optional<Versioned<S>> load(String key, Class<S> type);

    /**
     * Replaces the snapshot under a key.
     *
     * @param expectedVersion the version that must be stored now; 0 means that there must be no snapshot
     * @return the new version
     * @throws VersionConflict if a different version is stored; nothing is written
     */
    long save(String key, long expectedVersion, Record state);
}
