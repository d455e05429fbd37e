package dev.assay.grader.course.store;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.UnreadTests;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The decisions and recorded settings of a grade database. */
public final class History {
    /** Precedes an account in the name of a setting that lists the values which exports have written for it. */
    static final String EXPORTED = "exported ";

    /** Precedes a digest in the name of a setting with what was found in an upload. Deleting one loses nothing. */
    public static final String UPLOAD = "read upload ";

    static final String UPSERT =
            "insert into setting values (?, ?, ?) on conflict (lab, name) do update set value = excluded.value";

    private final StoreDatabase database;

    History(StoreDatabase database) {
        this.database = database;
    }

    /** All entries, oldest first, including undone ones. */
    public List<Entry> entries() {
        return entriesAfter(0);
    }

    /** The same after the entry with this number. */
    public List<Entry> entriesAfter(long number) {
        return entries("id > ?", number);
    }

    /** The entry with this number, even if it is undone. */
    public Optional<Entry> entry(long number) {
        return entries("id = ?", number).stream().findFirst();
    }

    private List<Entry> entries(String condition, long number) {
        return database.query(
                "select id, recorded_at, reason, kind, lab, account, subject, submitted_at, value from action"
                        + " where " + condition + " order by id",
                row -> new Entry(
                        row.getLong(1),
                        Instant.ofEpochMilli(row.getLong(2)),
                        row.getString(3),
                        new DecisionColumns(
                                        row.getString(4),
                                        row.getString(5),
                                        row.getString(6),
                                        row.getString(7),
                                        row.getLong(8),
                                        row.getString(9))
                                .decision(row.getString(3))),
                number);
    }

    /** Who has recorded an action; empty if that is not known. */
    public Optional<String> authorOf(Entry action) {
        return database
                .query(
                        "select name from author where appended_to = 'action' and id <= ? order by id desc limit 1",
                        row -> row.getString(1),
                        action.number())
                .stream()
                .findFirst();
    }

    /** The tables whose rows have authors. */
    public enum Log {
        ACTION,
        REVISION,
        RUN
    }

    /** The user account that stored each range of rows, by the first row's number. Rows before the first range have none. */
    public NavigableMap<Long, String> authors(Log log) {
        NavigableMap<Long, String> authors = new TreeMap<>();
        database.forEach(
                "select id, name from author where appended_to = ?",
                row -> authors.put(row.getLong(1), row.getString(2)),
                log.name().toLowerCase(Locale.ROOT));
        return authors;
    }

    /** Appends a decision and returns its number. */
    public long add(Decision decision, String reason) {
        return addAll(List.of(Entry.of(decision, reason)));
    }

    /** Appends all entries or none, and returns the first of their consecutive numbers. */
    public long addAll(List<Entry> entries) {
        return append(_ -> entries, false);
    }

    /** The same for what a page reports as saved. It returns only once the entries are on the disk. */
    public long addDurably(List<Entry> entries) {
        return append(_ -> entries, true);
    }

    /** Appends an entry together with its undo, so that it is kept without ever counting, and returns its number. */
    public long addUndone(Entry entry, String undoReason) {
        return append(first -> List.of(entry, Entry.of(new Decision.Undo(first), undoReason)), false);
    }

    private long append(LongFunction<List<Entry>> entries, boolean isDurable) {
        return database.append("action", isDurable, first -> {
            List<List<Object>> rows = new ArrayList<>();
            for (Entry entry : entries.apply(first)) {
                DecisionColumns columns = DecisionColumns.of(entry.decision());
                rows.add(List.of(
                        first + rows.size(),
                        entry.time().toEpochMilli(),
                        columns.kind(),
                        columns.lab(),
                        columns.account(),
                        columns.subject(),
                        columns.submittedAt(),
                        columns.value(),
                        entry.reason()));
            }
            return List.of(new StoreDatabase.Batch("insert into action values (?, ?, ?, ?, ?, ?, ?, ?, ?)", rows));
        });
    }

    /**
     * A setting that an earlier command recorded.
     *
     * @param labId empty for a setting of the whole course
     */
    public Optional<String> setting(String labId, String name) {
        return database
                .query("select value from setting where lab = ? and name = ?", row -> row.getString(1), labId, name)
                .stream()
                .findFirst();
    }

    /** The versions of a lab whose scores a regrade has replaced. They name no grader and no JDK. */
    public List<GradeInputs> replacedLabs(String labId) {
        return database.query(
                "select name from setting where lab = ? and value <> '' and name like '" + Setting.REPLACED_LAB + "%'",
                row -> GradeInputs.ofKey(row.getString(1).substring(Setting.REPLACED_LAB.length()), "", ""),
                labId);
    }

    /** Whether a lab's submissions are read with the students' tests. */
    public boolean takesTests(String labId) {
        return setting(labId, Setting.TAKES_TESTS)
                .filter(value -> !value.isEmpty())
                .isPresent();
    }

    /** What has to be read again because that has changed. */
    public UnreadTests unreadTests(String labId) {
        return UnreadTests.parse(setting(labId, UnreadTests.SETTING));
    }

    /** Records that the sources with these {@linkplain UnreadTests#key keys} have been read again. */
    public void recordReread(String labId, Stream<String> keys) {
        UnreadTests before = unreadTests(labId);
        if (!before.keys().isEmpty()) {
            record(labId, UnreadTests.SETTING, before.without(keys).text());
        }
    }

    /** Records a setting, unless it has this value already. */
    public void record(String labId, String name, String value) {
        if (!setting(labId, name).equals(Optional.of(value))) {
            database.update(UPSERT, labId, name, value);
        }
    }

    /** The values that exports have written into a platform's file for a lab, by account. */
    public Map<String, Set<String>> exported(String labId) {
        Map<String, Set<String>> values = new HashMap<>();
        database.forEach(
                "select name, value from setting where lab = ? and name like '" + EXPORTED + "%'",
                row -> values.put(
                        row.getString(1).substring(EXPORTED.length()),
                        Set.of(row.getString(2).split(" ", -1))),
                labId);
        return values;
    }

    /** Replaces them for some accounts. No value may contain a space. */
    public void recordExported(String labId, Map<String, Set<String>> values) {
        database.transaction(List.of(new StoreDatabase.Batch(
                UPSERT,
                values.entrySet().stream()
                        .map(one -> List.<Object>of(
                                labId, EXPORTED + Identifier.bounded(one.getKey()), String.join(" ", one.getValue())))
                        .toList())));
    }
}
