package dev.assay.grader.course.store;

import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.io.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                .map(current -> StoreDatabase.Batch.of("""
                        insert into lowered_score
                        select distinct lab, student, submission, 1 + (select count(*) from lowered_score l
                            where l.lab = h.lab and l.student = h.student and l.submission = h.submission), score_digest
                        from handin h where lab = ? and student = ? and submission = ? and score_digest = ?
                        on conflict do nothing""", labId, account, submission, Sha256.hex(current)))
                .toList();
    }

    /** A lab's lowered scores, oldest first, by a submission's key without its time. */
    Map<Submission.Key, List<StoredScore>> of(String labId, Map<String, StoredScore> parsedByDigest) {
        if (database.version() < FIRST_VERSION) {
            // A backup is checked without being upgraded.
            return Map.of();
        }
        Map<Submission.Key, SortedMap<Integer, StoredScore>> numbered = new HashMap<>();
        database.forEach(
                """
                select l.score_digest, g.score_json, l.student, l.submission, l.number
                from lowered_score l left join grade g using (submission, score_digest) where l.lab = ?""",
                row -> {
                    String digest = row.getString(1);
                    if (!parsedByDigest.containsKey(digest)) {
                        parsedByDigest.put(digest, StoredScore.read(StoreCheck.score(database, row)));
                    }
                    Submission.Key key = new Submission.Key(row.getString(3), row.getString(4), Optional.empty());
                    numbered.computeIfAbsent(key, _ -> new TreeMap<>()).put(row.getInt(5), parsedByDigest.get(digest));
                },
                labId);
        Map<Submission.Key, List<StoredScore>> lowered = new HashMap<>();
        numbered.forEach((key, scores) -> lowered.put(key, new ArrayList<>(scores.values())));
        return lowered;
    }
}
