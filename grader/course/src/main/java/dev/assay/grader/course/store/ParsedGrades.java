package dev.assay.grader.course.store;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import java.lang.ref.WeakReference;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The grades that the latest snapshot has. A grade never changes, so each is fetched and parsed only once. Most test
 * results recur throughout a class, and are kept only once too.
 */
final class ParsedGrades {
    /** PostgreSQL's driver holds a query's whole result in memory, and a score.json has tens of kilobytes. */
    private static final int SUBMISSIONS_PER_QUERY = 200;

    private final StoreDatabase database;
    private final Map<Id, StoredGrade> grades = new HashMap<>();
    private final Map<StoredScore.Test, WeakReference<StoredScore.Test>> results = new WeakHashMap<>();

    /** A row of the table {@code grade}. */
    record Id(GradeKey key, String digest) {}

    ParsedGrades(StoreDatabase database) {
        this.database = database;
    }

    /** Loads these grades, and forgets all others. Throws a {@link StoreException} if one is missing or damaged. */
    void keepOnly(Collection<Id> wanted) {
        Set<Id> all = Set.copyOf(wanted);
        grades.keySet().retainAll(all);
        all.stream()
                .filter(id -> !grades.containsKey(id))
                .gather(Gatherers.windowFixed(SUBMISSIONS_PER_QUERY))
                .forEach(this::load);
        if (grades.size() < all.size()) {
            throw database.damaged("a score is missing or does not match its digest");
        }
    }

    StoredGrade get(Id id) {
        return grades.get(id);
    }

    private void load(List<Id> ids) {
        Map<Id, Id> wanted = ids.stream().collect(Collectors.toMap(id -> id, id -> id));
        Object[] submissions = ids.stream().map(id -> id.key().submission()).toArray();
        String where = " where submission in (" + String.join(", ", Collections.nCopies(ids.size(), "?")) + ")";
        Map<GradeKey, Map<String, String>> chains = new HashMap<>();
        database.forEach(
                "select submission, lab_digest, grader, jdk, test, chain from failure" + where,
                row -> chains.computeIfAbsent(key(row), _ -> new HashMap<>()).put(row.getString(5), row.getString(6)),
                submissions);
        database.forEach(
                "select submission, lab_digest, grader, jdk, score_digest, millis, fuel, score_json from grade" + where,
                row -> {
                    // The caller's id shares its strings with the rest of the snapshot.
                    Id id = wanted.get(new Id(key(row), row.getString(5)));
                    if (id != null) {
                        grades.put(
                                id,
                                new StoredGrade(
                                        id.key(),
                                        id.digest(),
                                        StoredScore.read(StoreCheck.score(database, row))
                                                .withTests(this::shared),
                                        new StoredGrade.Cost(row.getLong(6), row.getLong(7)),
                                        Map.copyOf(chains.getOrDefault(id.key(), Map.of()))));
                    }
                },
                submissions);
    }

    private static GradeKey key(ResultSet row) throws SQLException {
        return new GradeKey(row.getString(1), GradeInputs.ofKey(row.getString(2), row.getString(3), row.getString(4)));
    }

    private StoredScore.Test shared(StoredScore.Test result) {
        StoredScore.Test known =
                results.computeIfAbsent(result, WeakReference::new).get();
        return known == null ? result : known;
    }
}
