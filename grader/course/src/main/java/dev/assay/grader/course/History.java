package dev.assay.grader.course;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The runs, actions and recorded settings of a store. */
public final class History {
    private final StoreDatabase database;

    History(StoreDatabase database) {
        this.database = database;
    }

    /**
     * One reading of a download, roster or class list.
     *
     * @param labId empty for a class list
     * @param source its absolute path; empty for what an earlier release stored
     * @param zone the time zone in which times without an offset were read; empty if none was given
     * @param startedAt empty for what an earlier release stored
     * @param submissions how many submissions it delivered
     */
    public record RunSummary(
            long number,
            String labId,
            String source,
            String zone,
            Optional<Instant> startedAt,
            boolean isFinished,
            int submissions) {}

    /** All runs, oldest first, including withdrawn ones. */
    public List<RunSummary> runs() {
        return database.query(
                """
                select id, lab, source, zone, started_at, finished,
                    (select count(*) from delivery where delivery.run = run.id)
                from run order by id""",
                row -> new RunSummary(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        StoreDatabase.time(row.getLong(5)),
                        row.getInt(6) == 1,
                        row.getInt(7)));
    }

    /** The numbers of the runs that are withdrawn. */
    public Set<Long> withdrawnRuns() {
        return Action.inForce(actions()).stream()
                .filter(action -> action.kind() == Action.Kind.WITHDRAW_RUN)
                .map(action -> Long.parseLong(action.value()))
                .collect(Collectors.toSet());
    }

    /**
     * Starts a run and stores its facts.
     *
     * @param labId empty for a class list
     * @param source identifies the download, roster or class list; a repeated run has the same source
     */
    public Run start(String labId, String source, Optional<ZoneId> zone, List<Fact> facts, List<Delivery> deliveries) {
        String zoneName = zone.map(ZoneId::getId).orElse("");
        long number = database.insertNumbered(
                """
                insert into run select coalesce(max(id), 0) + 1, ?, ?, ?, ?, 0 from run where true
                on conflict do nothing returning id""", labId, source, zoneName, Instant.now().toEpochMilli());
        database.updateAll(
                "insert into fact values (?, ?, ?, ?) on conflict do nothing",
                facts.stream()
                        .map(fact -> List.<Object>of(
                                number, fact.account(), fact.kind().name(), fact.value()))
                        .toList());
        return new Run(database, this, number, labId, source, zoneName, deliveries);
    }

    /** All actions, oldest first, including undone ones. */
    public List<Action> actions() {
        return database.query(
                """
                select id, recorded_at, kind, lab, account, subject, submitted_at, value, reason
                from action order by id""",
                row -> new Action(
                        row.getLong(1),
                        Instant.ofEpochMilli(row.getLong(2)),
                        Action.Kind.valueOf(row.getString(3)),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        StoreDatabase.time(row.getLong(7)),
                        row.getString(8),
                        row.getString(9)));
    }

    /**
     * Appends an action.
     *
     * @return its number
     */
    public long add(Action action) {
        return database.insertNumbered(
                """
                insert into action select coalesce(max(id), 0) + 1, ?, ?, ?, ?, ?, ?, ?, ? from action where true
                on conflict do nothing returning id""",
                action.time().toEpochMilli(),
                action.kind().name(),
                action.labId(),
                action.account(),
                action.subject(),
                StoreDatabase.millis(action.submittedAt()),
                action.value(),
                action.reason());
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

    /** Records a setting, unless it has this value already. */
    public void record(String labId, String name, String value) {
        if (!setting(labId, name).equals(Optional.of(value))) {
            database.update(
                    "insert into setting values (?, ?, ?) on conflict (lab, name) do update set value = excluded.value",
                    labId,
                    name,
                    value);
        }
    }
}
