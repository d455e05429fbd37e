package dev.assay.labs.adclick.testbed;

import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.Verdict;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;

/** What a solution tells beside what is right, in sentences. */
public final class Compared {
    private Compared() {}

    /**
     * Requires a record's verdict and results.
     *
     * @param where which record it is, as "record 5"
     */
    public static void effect(String where, Effect actual, Verdict verdict, List<Result> expected) {
        if (actual == null) {
            throw Violation.of("verdict", "accept() returned null.", "accept() returned null for " + where + ".");
        }
        if (actual.verdict() != verdict) {
            throw Violation.of(
                    "verdict",
                    FixedText.of("A record that had to be ", verdict.name(), " got another verdict."),
                    "The verdict of accept() for " + where + " must be " + verdict + ", but is " + actual.verdict()
                            + ".");
        }
        Violation problem = difference(where, expected, actual.results());
        if (problem != null) {
            throw problem;
        }
        for (int i = 0; i + 1 < actual.results().size(); i++) {
            if (actual.results().get(i) instanceof Progress) {
                throw Violation.of(
                        "progress",
                        "In the results of a record, the Progress came before a row. It must" + " be last.",
                        "The results of " + where + " must end with the Progress, but a row follows it.");
            }
        }
    }

    /**
     * Like {@link #effect}, for a restored aggregator. A failure names the restart only if that changed the effect.
     *
     * @param withoutRestart the record's effect without the restart; called only after a failure
     */
    public static void effectAfterRestart(
            String where, Effect actual, Verdict verdict, List<Result> expected, Supplier<Effect> withoutRestart) {
        try {
            effect(where, actual, verdict, expected);
        } catch (Violation wrong) {
            throw wrong.saying(wrong.sentence() + restartNote(actual, withoutRestart));
        }
    }

    private static String restartNote(Effect actual, Supplier<Effect> withoutRestart) {
        Effect other;
        try {
            other = withoutRestart.get();
        } catch (RuntimeException thrown) {
            return " This followed a restart from a snapshot. Without it, accept() threw "
                    + thrown.getClass().getSimpleName() + ".";
        }
        boolean isSame = (actual == null || other == null)
                ? actual == null && other == null
                : actual.verdict() == other.verdict() && difference("", actual.results(), other.results()) == null;
        return isSame ? "" : " This followed a restart from a snapshot, without which accept() returns something else.";
    }

    /** Passes the records to an aggregator, and returns the effect of the last one. */
    public static Effect lastEffect(ClickAggregator aggregator, List<LogEntry<LogEvent>> records) {
        records.subList(0, records.size() - 1).forEach(aggregator::accept);
        return aggregator.accept(records.getLast());
    }

    /**
     * How two lists differ, but for their order, as a violation; null if they do not.
     *
     * @param where whose results they are, as "record 5"
     */
    static Violation difference(String where, List<? extends Result> expected, List<? extends Result> actual) {
        if (expected.size() == actual.size()
                && new HashSet<>(expected).size() == expected.size()
                && new HashSet<>(actual).containsAll(expected)) {
            return null; // the search below is quadratic
        }
        List<Result> missing = new ArrayList<>(expected);
        List<Result> added = new ArrayList<>();
        for (Result result : actual) {
            if (!missing.remove(result)) {
                added.add(result);
            }
        }
        for (Result one : missing) {
            for (Result other : added) {
                if (one instanceof Row row
                        && other instanceof Row instead
                        && row.key().equals(instead.key())
                        && row.tier() == instead.tier()) {
                    return Violation.of(
                            "results",
                            FixedText.of("A ", row.tier().name(), " row had the wrong count."),
                            "Among the results of " + where + ", the count of " + describe(row.key(), row.tier())
                                    + " must be " + row.count() + ", but is " + instead.count() + ".");
                }
                if (one instanceof Progress right && other instanceof Progress wrong) {
                    return Violation.of(
                            "results",
                            "A Progress had the wrong watermark.",
                            "Among the results of " + where + ", the watermark of the Progress must be "
                                    + right.watermarkMs() + ", but is " + wrong.watermarkMs() + ".");
                }
            }
        }
        if (!added.isEmpty() && expected.contains(added.getFirst())) {
            return Violation.of(
                    "results",
                    "The same result was produced twice.",
                    "The results of " + where + " must contain " + describe(added.getFirst()) + " once, not twice.");
        }
        if (!added.isEmpty()) {
            return Violation.of(
                    "results",
                    "A row or a Progress was produced for a record at which it was not due.",
                    "The results of " + where + " contain " + describe(added.getFirst()) + ", which is not due"
                            + " there.");
        }
        if (missing.isEmpty()) {
            return null;
        }
        String kind =
                missing.getFirst() instanceof Row row ? FixedText.of(row.tier().name(), " row") : "Progress";
        return Violation.of(
                "results",
                FixedText.of("A ", kind, " that was due was missing from the results."),
                "Among the results of " + where + ", " + describe(missing.getFirst()) + " is missing.");
    }

    /** A result in words. */
    public static String describe(Result result) {
        return switch (result) {
            case Row row -> describe(row.key(), row.tier()) + " with the count " + row.count();
            case Progress progress -> "a Progress with the watermark " + progress.watermarkMs();
            case null -> "null";
        };
    }

    private static String describe(RowKey key, Tier tier) {
        return "the " + tier + " row (" + key.adId() + ", window " + key.windowStartMs() + ", filter " + key.filterId()
                + ")";
    }
}
