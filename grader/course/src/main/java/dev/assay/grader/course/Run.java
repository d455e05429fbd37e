package dev.assay.grader.course;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A run in progress. It records which submissions a download or roster delivered, so that they can be withdrawn
 * together, and so that a corrected roster replaces the rows that it corrects.
 */
public final class Run {
    private final StoreDatabase database;
    private final History history;
    private final long number;
    private final String labId;
    private final String source;
    private final String zone;
    private final Map<Handin, Delivery> deliveries = new HashMap<>();

    Run(
            StoreDatabase database,
            History history,
            long number,
            String labId,
            String source,
            String zone,
            List<Delivery> deliveries) {
        this.database = database;
        this.history = history;
        this.number = number;
        this.labId = labId;
        this.source = source;
        this.zone = zone;
        deliveries.forEach(delivery -> this.deliveries.put(delivery.handin(), delivery));
    }

    /**
     * A submission that a run delivered.
     *
     * @param account the key of the account that submitted it
     * @param submission the digest of its sources
     */
    public record Row(String account, String submission, Optional<Instant> submittedAt, String origin) {
        private boolean isSameAttempt(Row other) {
            return submission.equals(other.submission) && submittedAt.equals(other.submittedAt);
        }
    }

    /**
     * How a run differs from earlier runs over the same source.
     *
     * @param number the run's number, or that of the previous run if this one only repeated it
     * @param replaced earlier rows that this run corrected; they no longer count
     * @param absent earlier rows that the roster no longer has; they still count
     */
    public record Outcome(long number, List<Row> replaced, List<Row> absent) {}

    /** Records a submission. This must precede its grade, since a graded submission without any run always counts. */
    void deliver(Handin handin, String submission) {
        Delivery delivery = deliveries.getOrDefault(handin, new Delivery(handin, "", 0));
        database.update(
                "insert into delivery values (?, ?, ?, ?, ?, ?, 0) on conflict do nothing",
                number,
                handin.student().id(),
                submission,
                StoreDatabase.millis(handin.submittedAt()),
                delivery.origin(),
                delivery.sequence());
    }

    /**
     * Ends the run.
     *
     * @param isRoster whether the instructor wrote the source, so that a changed row is a correction. A changed entry
     *     in a platform's download is a new attempt, unless the time zone has changed
     */
    public Outcome finish(boolean isRoster) {
        Set<Long> withdrawn = history.withdrawnRuns();
        List<History.RunSummary> earlier = history.runs().stream()
                .filter(run -> run.labId().equals(labId) && run.number() < number && !withdrawn.contains(run.number()))
                .toList();
        Set<Row> own = rows(number, withdrawn);
        if (!earlier.isEmpty() && earlier.getLast().source().equals(source)) {
            History.RunSummary last = earlier.getLast();
            Set<Row> before = rows(last.number(), withdrawn);
            if (last.isFinished() && before.equals(own) && facts(last.number()).equals(facts(number))) {
                delete(number);
                return new Outcome(last.number(), List.of(), List.of());
            }
            if (!last.isFinished() && own.containsAll(before) && facts(number).containsAll(facts(last.number()))) {
                delete(last.number()); // This run has resumed an interrupted one.
            }
        }
        Outcome outcome = compare(
                own,
                earlier.stream()
                        .filter(run -> run.source().equals(source)
                                && (isRoster || !run.zone().equals(zone)))
                        .toList(),
                withdrawn);
        database.update("update run set finished = 1 where id = ?", number);
        return isRoster ? outcome : new Outcome(number, outcome.replaced(), List.of());
    }

    private Outcome compare(Set<Row> own, List<History.RunSummary> earlier, Set<Long> withdrawn) {
        Map<String, List<Row>> byAccount = own.stream().collect(Collectors.groupingBy(Row::account));
        Set<List<String>> files =
                own.stream().map(row -> List.of(row.origin(), row.submission())).collect(Collectors.toSet());
        Set<Row> replaced = new LinkedHashSet<>();
        Set<Row> absent = new LinkedHashSet<>();
        List<List<Object>> updates = new ArrayList<>();
        for (History.RunSummary run : earlier) {
            for (Row old : rows(run.number(), withdrawn)) {
                List<Row> now = byAccount.getOrDefault(old.account(), List.of());
                if (now.stream().anyMatch(old::isSameAttempt)) {
                    continue;
                }
                boolean isReassigned = !now.isEmpty()
                        && files.contains(List.of(old.origin(), old.submission()))
                        && now.stream().noneMatch(row -> row.submission().equals(old.submission()));
                if (isReassigned || now.stream().anyMatch(row -> corrects(row, old))) {
                    replaced.add(old);
                    updates.add(List.of(
                            number,
                            run.number(),
                            old.account(),
                            old.submission(),
                            StoreDatabase.millis(old.submittedAt())));
                } else if (now.stream().noneMatch(row -> row.submission().equals(old.submission()))) {
                    absent.add(old);
                }
            }
        }
        database.updateAll(
                "update delivery set replaced_by = ? where run = ? and account = ? and submission"
                        + " = ? and submitted_at = ?",
                updates);
        return new Outcome(number, List.copyOf(replaced), List.copyOf(absent));
    }

    /** The same sources at another time, or other sources at the same time. */
    private static boolean corrects(Row row, Row old) {
        return old.submittedAt().isPresent()
                && row.submittedAt().isPresent()
                && (row.submission().equals(old.submission())
                        || row.submittedAt().equals(old.submittedAt()));
    }

    private Set<Row> rows(long run, Set<Long> withdrawn) {
        Set<Row> rows = new LinkedHashSet<>();
        database.forEach(
                """
                select account, submission, submitted_at, origin, replaced_by from delivery
                where run = ? order by account, submitted_at, submission""",
                row -> {
                    if (row.getLong(5) == 0 || withdrawn.contains(row.getLong(5))) {
                        rows.add(new Row(
                                row.getString(1),
                                row.getString(2),
                                StoreDatabase.time(row.getLong(3)),
                                row.getString(4)));
                    }
                },
                run);
        return rows;
    }

    private Set<List<String>> facts(long run) {
        return new HashSet<>(database.query(
                "select account, kind, value from fact where run = ?",
                row -> List.of(row.getString(1), row.getString(2), row.getString(3)),
                run));
    }

    private void delete(long run) {
        database.transaction(List.of(
                StoreDatabase.Batch.of("delete from delivery where run = ?", run),
                StoreDatabase.Batch.of("delete from fact where run = ?", run),
                StoreDatabase.Batch.of("delete from run where id = ?", run)));
    }
}
