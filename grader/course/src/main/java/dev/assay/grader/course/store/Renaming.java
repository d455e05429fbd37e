package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.store.StoreDatabase.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Moves everything that is recorded under an assignment's former name to its new one. */
public final class Renaming {
    /** The tables whose key starts with the assignment's name, each with the rest of its key. */
    private static final Map<String, String> KEYS = Map.ofEntries(
            Map.entry("handin", "student, submission, submitted_at"),
            Map.entry("latest", "student"),
            Map.entry("design_version", "account, origin, committed_at"),
            Map.entry("correction", "student, corrected_at"),
            Map.entry("similarity", "1"),
            Map.entry("setting", "name"),
            Map.entry("reported_grade", "student"),
            Map.entry("github_repository", "id"),
            Map.entry("github_push", "repository, commit_id, pushed_at"),
            Map.entry("github_pusher", "repository, commit_id, pushed_at"),
            Map.entry("github_branch", "repository, name"),
            Map.entry("lowered_score", "submission, number"),
            Map.entry("lowered_account", "submission, number"),
            Map.entry("released_grade", "account, number"));

    private static final List<String> TABLES = Stream.concat(
                    Stream.of("run", "action", "revision", "upload"),
                    KEYS.keySet().stream().sorted())
            .toList();

    private final StoreDatabase database;

    Renaming(StoreDatabase database) {
        this.database = database;
    }

    /** Whether anything is recorded under a name. */
    public boolean isRecorded(String name) {
        return TABLES.stream()
                .anyMatch(table -> !database.query("select 1 from " + table + " where lab = ? limit 1", _ -> true, name)
                        .isEmpty());
    }

    /**
     * Moves all records or none. If an update has run under the new name, the two histories are joined. Where both have a
     * row, the former name's stays, so the next update notices what has changed since.
     */
    public void move(String from, String to) {
        List<Batch> batches = new ArrayList<>();
        batches.add(Batch.of(
                "update revision set content = replace(content, ?, ?) where lab = ? and role = 'RUBRIC'",
                "\"lab\":\"" + from + '"',
                "\"lab\":\"" + to + '"',
                from));
        // Both uploads stay if they share an idempotency key, and the later one answers a retry.
        batches.add(Batch.of("""
                update upload set idempotency_key = null where lab = ?
                and (account, idempotency_key) in (select account, idempotency_key from upload where lab = ?)""", from, to));
        for (String table : TABLES) {
            if (KEYS.containsKey(table)) {
                batches.add(Batch.of(
                        "delete from %1$s where lab = ? and (%2$s) in (select %2$s from %1$s where lab = ?)"
                                .formatted(table, KEYS.get(table)),
                        to,
                        from));
            }
            batches.add(Batch.of("update " + table + " set lab = ? where lab = ?", to, from));
        }
        batches.add(Batch.of(History.UPSERT, to, Setting.FORMERLY + from, from));
        batches.addAll(HistoryChecksum.reset());
        database.transaction(batches);
    }
}
