package dev.assay.grader.course.convert;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.store.StoreDatabase;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Rewrites the keys and values whose stored form has changed. No step changes a value that has today's form. */
record OldValues(StoreDatabase database) {

    void convert() {
        dropKey("fact");
        dropKey("reported_grade");
        rewrite("fact", "value", "kind = 'UNMERGED_BRANCHES'", OldValues::withKinds);
        rewrite("reported_grade", "grade", "true", OldValues::withAllFields);
        List.of("handin", "latest", "correction").forEach(table -> bound(table, "student"));
        List.of("fact", "delivery", "delivery_place", "action", "left_out", "lowered_account", "released_grade")
                .forEach(table -> bound(table, "account"));
        bound("student", "id");
    }

    /** SQLite counts code points, of which each may be two characters. */
    private void bound(String table, String column) {
        rewrite(table, column, "length(%s) > %d".formatted(column, Identifier.MAX_KEY_CHARS / 2), Identifier::bounded);
    }

    /** Removes a key that had long text in it. A server's table is kept, and with it the rights that roles have to it. */
    private void dropKey(String table) {
        if (database.file().isEmpty()) {
            database.update("alter table %1$s drop constraint if exists %1$s_pkey".formatted(table));
            return;
        }
        database.update("create table unconverted as select * from " + table);
        database.update("drop table " + table);
        database.addTables();
        database.update("insert into %s select * from unconverted".formatted(table));
        database.update("drop table unconverted");
    }

    private void rewrite(String table, String column, String condition, UnaryOperator<String> change) {
        String select = "select distinct %s from %s where %s".formatted(column, table, condition);
        String update = "update %1$s set %2$s = ? where %2$s = ? and %3$s".formatted(table, column, condition);
        for (String value : database.query(select, row -> row.getString(1))) {
            String changed = change.apply(value);
            if (!changed.equals(value)) {
                database.update(update, changed, value);
            }
        }
    }

    /** Of a clone's findings, schema 11 stored only branches, and without their kind. */
    private static String withKinds(String findings) {
        return findings.lines()
                .map(line -> Character.isUpperCase(line.charAt(0)) ? line : CloneFinding.Kind.BRANCH + " " + line)
                .collect(Collectors.joining("\n"));
    }

    private static String withAllFields(String reportedGrade) {
        JsonObject json = JsonParser.parseString(reportedGrade).getAsJsonObject();
        if (json.has("testScore") && json.has("upload")) {
            return reportedGrade;
        }
        json.asMap().putIfAbsent("testScore", new JsonObject());
        json.asMap().putIfAbsent("upload", new JsonPrimitive(""));
        return json.toString();
    }
}
