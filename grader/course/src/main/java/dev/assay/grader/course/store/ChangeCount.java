package dev.assay.grader.course.store;

/**
 * Counters that tell a process whether what it has loaded is still current. Each rises in the transaction that makes the
 * change, so no reader sees one without the other.
 */
enum ChangeCount {
    /** Any change that a snapshot may show. */
    ANY,
    /** Changes to rows that are otherwise only appended: an erasure, a renaming or a conversion. */
    REWRITES;

    /** The statement that counts one change. */
    StoreDatabase.Batch increment() {
        return StoreDatabase.Batch.of(
                "insert into change_count values (?, 1)"
                        + " on conflict (name) do update set changes = change_count.changes + 1",
                name());
    }

    long read(StoreDatabase database) {
        return database.query(
                        "select coalesce(max(changes), 0) from change_count where name = ?",
                        row -> row.getLong(1),
                        name())
                .getFirst();
    }
}
