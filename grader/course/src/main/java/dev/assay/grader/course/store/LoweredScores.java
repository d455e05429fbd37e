package dev.assay.grader.course.store;

import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.io.Sha256;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The scores that a regrade has replaced with one that has lost points. Rows are only ever added. */
record LoweredScores(StoreDatabase database) {
    private static final int FIRST_VERSION = 11;

    /** The statements that remember a submission's current score, if another one would lose points against it. */
    List<StoreDatabase.Batch> recording(String labId, String account, String submission, byte[] replacement) {
        return database
                .query("""
                        select h.score_digest, g.score_json
                        from handin h join grade g using (submission, lab_digest, grader, jdk, score_digest)
                        where h.lab = ? and h.student = ? and h.submission = ? and h.score_digest <> ?""", row -> StoreCheck.score(database, row), labId, account, submission, Sha256.hex(replacement))
                .stream()
                .filter(current -> StoredScore.read(replacement).hasLostPointsOf(StoredScore.read(current)))
                .limit(1)
                // Each of several students with the same sources adds a row, so that no fall passes for an accepted
                // one.
                .map(current -> StoreDatabase.Batch.of("""
                        insert into lowered_score
                        select ?, ?, count(*) + 1, ? from lowered_score where lab = ? and submission = ?
                        on conflict do nothing""", labId, submission, Sha256.hex(current), labId, submission))
                .toList();
    }

    /** A lab's lowered scores, oldest first, by the digest of their sources. */
    Map<String, List<StoredScore>> of(String labId, Map<String, StoredScore> parsedByDigest) {
        if (database.version() < FIRST_VERSION) {
            // A backup is checked without being upgraded.
            return Map.of();
        }
        Map<String, SortedMap<Integer, StoredScore>> numbered = new HashMap<>();
        database.forEach(
                """
                select l.score_digest, g.score_json, l.submission, l.number
                from lowered_score l left join grade g using (submission, score_digest) where l.lab = ?""",
                row -> {
                    String digest = row.getString(1);
                    if (!parsedByDigest.containsKey(digest)) {
                        parsedByDigest.put(digest, StoredScore.read(StoreCheck.score(database, row)));
                    }
                    numbered.computeIfAbsent(row.getString(3), _ -> new TreeMap<>())
                            .put(row.getInt(4), parsedByDigest.get(digest));
                },
                labId);
        Map<String, List<StoredScore>> lowered = new HashMap<>();
        numbered.forEach((sources, scores) -> lowered.put(sources, List.copyOf(scores.values())));
        return lowered;
    }
}
