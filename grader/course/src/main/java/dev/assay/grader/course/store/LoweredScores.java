package dev.assay.grader.course.store;

import dev.assay.grader.course.model.LoweredScore;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.io.Sha256;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The scores that a regrade has replaced with one that has lost points. Rows are only ever added. */
record LoweredScores(StoreDatabase database) {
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
                .flatMap(current -> Stream.of(
                        StoreDatabase.Batch.of("""
                                insert into lowered_score
                                select ?, ?, count(*) + 1, ? from lowered_score where lab = ? and submission = ?
                                on conflict do nothing""", labId, submission, Sha256.hex(current), labId, submission),
                        StoreDatabase.Batch.of("""
                                insert into lowered_account
                                select ?, ?, count(*), ? from lowered_score where lab = ? and submission = ?
                                on conflict do nothing""", labId, submission, account, labId, submission)))
                .toList();
    }

    /** A lab's lowered scores, oldest first, by the digest of their sources. */
    Map<String, List<LoweredScore>> of(String labId, Map<String, StoredScore> parsedByDigest) {
        Map<String, SortedMap<Integer, LoweredScore>> numbered = new HashMap<>();
        database.forEach(
                """
                select l.score_digest, g.score_json, l.submission, l.number, a.account
                from lowered_score l left join grade g using (submission, score_digest)
                left join lowered_account a on a.lab = l.lab and a.submission = l.submission and a.number = l.number
                where l.lab = ?""",
                row -> {
                    String digest = row.getString(1);
                    if (!parsedByDigest.containsKey(digest)) {
                        parsedByDigest.put(digest, StoredScore.read(StoreCheck.score(database, row)));
                    }
                    LoweredScore fall = new LoweredScore(
                            row.getInt(4), Optional.ofNullable(row.getString(5)), parsedByDigest.get(digest));
                    numbered.computeIfAbsent(row.getString(3), _ -> new TreeMap<>())
                            .put(fall.number(), fall);
                },
                labId);
        Map<String, List<LoweredScore>> lowered = new HashMap<>();
        numbered.forEach((sources, scores) -> lowered.put(sources, List.copyOf(scores.values())));
        return Collections.unmodifiableMap(lowered);
    }
}
