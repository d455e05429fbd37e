package dev.assay.grader.course.store;

import dev.assay.grader.input.io.Sha256;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** Looks for damage in a grade database of any version, without creating or upgrading it. */
public final class StoreCheck {
    static final String REMEDY = "Restore it from a backup and run `assay class update --restored`;"
            + " in a grading repository, run `./database restore FILE`."
            + " To start again without its corrections and earlier attempts, move away what is left of it and run"
            + " `assay class update --start-over`.";

    private StoreCheck() {}

    /**
     * Checks the structure and the history. Scores, sources, uploads and traces are checked whenever they are read.
     *
     * @param place see {@link ClassStore#open}
     * @return its position; empty if it is missing or has none yet
     * @throws StoreException if it is damaged or cannot be read
     */
    public static Optional<StorePosition> inspect(String place) {
        return StoreDatabase.openUnchanged(place).flatMap(database -> {
            try (database) {
                return inspect(place, database);
            }
        });
    }

    private static Optional<StorePosition> inspect(String place, StoreDatabase database) {
        if (StoreDatabase.fileOf(place).isPresent()) {
            String finding = database.query("pragma integrity_check(1)", row -> row.getString(1))
                    .getFirst();
            if (!finding.equals("ok")) {
                throw database.damaged(finding.replace('\n', ' '));
            }
        }
        if (!database.hasTable("revision")) {
            return Optional.empty();
        }
        HistoryChecksum.verify(database);
        return StorePosition.of(database);
    }

    /**
     * Also checks every score, submission, upload and trace.
     *
     * @return the number of scores
     * @throws StoreException if the database is missing, empty or damaged, or cannot be read
     */
    public static int inspectAll(String place) {
        try (StoreDatabase database =
                StoreDatabase.openUnchanged(place).orElseThrow(() -> lost(place, "does not exist"))) {
            if (inspect(place, database).isEmpty()
                    && (database.version() == 0
                            || database.query("select 1 from handin", _ -> true).isEmpty())) {
                throw lost(place, "is empty");
            }
            ClassStore store = new ClassStore(database);
            database.query("select digest from submission", row -> row.getString(1))
                    .forEach(store::submission);
            if (database.hasTable("recordings")) {
                database.forEach("select traces from recordings", row -> Zips.unpack(row.getBytes(1)));
            }
            if (database.version() == StoreDatabase.VERSION) {
                database.query("select id from upload", row -> row.getString(1)).forEach(store.uploads()::archive);
                store.snapshot();
            } else {
                database.forEach("""
                        select score_digest, score_json
                        from handin left join grade using (submission, lab_digest, grader, jdk, score_digest)
                        where score_json is null""", row -> score(database, row));
            }
            return database.query("select score_digest, score_json from grade", row -> score(database, row).length)
                    .size();
        }
    }

    /**
     * Whether anything has been graded into a database; false if it is missing.
     *
     * @throws StoreException if it cannot be read
     */
    public static boolean hasScores(String place) {
        Optional<StoreDatabase> existing = StoreDatabase.openUnchanged(place);
        if (existing.isEmpty()) {
            return false;
        }
        try (StoreDatabase database = existing.get()) {
            return database.version() > 0
                    && !database.query("select 1 from grade limit 1", _ -> true).isEmpty();
        }
    }

    /** The exception for a database that lacks the course's data, with a finding such as "is empty". */
    public static StoreException lost(String place, String finding) {
        return new StoreException(
                "the grade database %s %s. %s".formatted(StoreDatabase.shown(place), finding, REMEDY), null);
    }

    /** The score.json in a row, after comparing it with the row's digest. */
    static byte[] score(StoreDatabase database, ResultSet row) throws SQLException {
        byte[] json = row.getBytes("score_json");
        if (json == null || !Sha256.hex(json).equals(row.getString("score_digest"))) {
            throw database.damaged("a score is missing or does not match its digest");
        }
        return json;
    }
}
