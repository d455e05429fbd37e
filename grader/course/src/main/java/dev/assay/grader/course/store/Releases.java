package dev.assay.grader.course.store;

import com.google.gson.Gson;
import dev.assay.grader.course.model.Release;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The record of released grades, against which a fall is noticed. */
public final class Releases {
    private static final Gson GSON = new Gson();

    private final StoreDatabase database;

    Releases(StoreDatabase database) {
        this.database = database;
    }

    static Release parse(String json) {
        return GSON.fromJson(json, Release.class);
    }

    /** By lab id and then by account, oldest first. The function does what {@link #parse} does. */
    Map<String, Map<String, List<Release>>> all(Function<String, Release> parser) {
        Map<String, Map<String, List<Release>>> all = new HashMap<>();
        database.query(
                        "select lab, account, grade from released_grade order by number",
                        row -> List.of(row.getString(1), row.getString(2), row.getString(3)))
                .forEach(row -> all.computeIfAbsent(row.get(0), _ -> new HashMap<>())
                        .computeIfAbsent(row.get(1), _ -> new ArrayList<>())
                        .add(parser.apply(row.get(2))));
        return Collections.unmodifiableMap(all);
    }

    /** Stores all rows or none, each in place of one with the same number. */
    public void write(List<Release.Row> rows) {
        database.transaction(List.of(
                new StoreDatabase.Batch(
                        History.UPSERT,
                        rows.stream()
                                .map(row -> List.<Object>of(
                                        "", row.release().basis().rules(), row.rules()))
                                .distinct()
                                .toList()),
                new StoreDatabase.Batch(
                        "insert into released_grade values (?, ?, ?, ?)"
                                + " on conflict (lab, account, number) do update set grade = excluded.grade",
                        rows.stream()
                                .map(row -> List.<Object>of(
                                        row.labId(),
                                        row.account(),
                                        row.release().number(),
                                        GSON.toJson(row.release())))
                                .toList())));
    }
}
