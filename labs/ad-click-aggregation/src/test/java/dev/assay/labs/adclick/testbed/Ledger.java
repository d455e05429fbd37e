package dev.assay.labs.adclick.testbed;

import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.Tier;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedTransactionalLog.Commit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges every commit at its moment: it must hold just what is due between the positions before and after it. */
public final class Ledger {
    private final Site site;
    private final List<List<Result>> due;

    private Ledger(Site site, List<List<Result>> due) {
        this.site = site;
        this.due = due;
    }

    /**
     * Watches a partition's commits.
     *
     * @param due results by offset
     */
    public static void watch(Site site, int partition, List<List<Result>> due) {
        Ledger ledger = new Ledger(site, due);
        site.results().onCommit(commit -> {
            if (commit.partition() == partition) {
                ledger.committed(commit);
            }
        });
    }

    /** All results of a log, by offset. */
    public static List<List<Result>> due(Oracle oracle, int records) {
        List<List<Result>> due = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            due.add(oracle.results(i));
        }
        return due;
    }

    private void committed(Commit commit) {
        String where = "the commit from offset " + commit.from() + " to " + commit.to() + " by the worker of epoch "
                + commit.epoch();
        if (commit.to() > due.size()) {
            site.wrong(Violation.of("commit", "A commit moved the position beyond the end of the log.",
                    "A commit of epoch " + commit.epoch() + " says that the records before " + commit.to()
                    + " are consumed, but the log ends at " + due.size() + "."));
            return;
        }
        List<Result> expected = new ArrayList<>();
        due.subList((int) commit.from(), (int) commit.to()).forEach(expected::addAll);
        List<Result> actual = new ArrayList<>();
        commit.values().forEach(value -> actual.add((Result) value));
        if (expected.equals(actual)) {
            return;
        }
        Violation problem = Compared.difference(where, expected, actual);
        if (problem == null) {
            order(where, actual);
            return;
        }
        Optional<Result> old = actual.stream().filter(result -> isOld(commit.from(), result)).findFirst();
        site.wrong(old.map(result -> Violation.of(
                        "results",
                        "A commit contained a result of records that had been committed before.",
                        "Among the results of " + where + " is " + Compared.describe(result) + ", which belongs to an"
                                + " earlier record that was already committed."))
                .orElse(problem));
    }

    private boolean isOld(long from, Result result) {
        return due.subList(0, (int) from).stream().anyMatch(old -> old.contains(result));
    }

    /** Whoever reads the progress must have had the rows. */
    private void order(String where, List<Result> actual) {
        long reached = Long.MIN_VALUE;
        for (Result result : actual) {
            if (result instanceof Progress progress) {
                reached = progress.watermarkMs();
            } else if (result instanceof Row row
                    && row.tier() == Tier.FINAL
                    && row.key().windowStartMs() + site.config().windowMs() + site.config().allowedLatenessMs()
                            <= reached) {
                site.wrong(Violation.of("order", "A FINAL row was committed after the Progress that closes its window."
                        + " Keep the aggregator's order.", "Among the results of " + where + ", "
                        + Compared.describe(row) + " must come before the Progress with the watermark " + reached + ","
                        + " but comes after it."));
            }
        }
    }
}
