package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Ledger;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks single calls of a {@link Ledger}. */
public final class LedgerChecks {
    private LedgerChecks() {}

    /** A copy of the entries. */
    public static List<JournalEntry> entries(Ledger ledger) {
        return Returned.list("entries()", JournalEntry.class, ledger.entries());
    }

    /** A sorted copy of a trial balance. A graded test ignores balances of 0. */
    public static Map<String, Long> trial(Ledger ledger, String currency) {
        Map<String, Long> balances = new TreeMap<>(Returned.map(
                "trialBalance(" + currency + ")", String.class, Long.class, ledger.trialBalance(currency)));
        balances.values().removeIf(balance -> balance == 0 && !Conventions.areEnforced());
        return balances;
    }

    /** Requires that an entry, described by the fixed text {@code what}, is refused and changes nothing. */
    public static void refused(Ledger ledger, String what, Class<? extends RuntimeException> type, JournalEntry entry) {
        List<JournalEntry> before = entries(ledger);
        Map<String, Long> balances = trial(ledger, "USD");
        try {
            ledger.post(entry);
        } catch (RuntimeException thrown) {
            if (type.isInstance(thrown) || Refusal.isTolerated(thrown)) {
                if (!before.equals(entries(ledger)) || !balances.equals(trial(ledger, "USD"))) {
                    throw Violation.of(
                            "ledger",
                            FixedText.of("post() refused ", what, ", but still changed the ledger."),
                            "post() rejected " + what + ", but still changed the ledger.");
                }
                return;
            }
            throw Violation.of(
                    "ledger",
                    FixedText.of(
                            "post() must refuse ",
                            what,
                            " with ",
                            FixedText.nameOf(type),
                            ", but threw ",
                            Blame.kind(thrown),
                            "."),
                    "post() must reject " + what + " with " + type.getSimpleName() + ", but threw "
                            + thrown.getClass().getSimpleName() + ".");
        }
        throw Violation.of(
                "ledger",
                FixedText.of("post() must reject ", what, " with ", FixedText.nameOf(type), ", but accepted it."));
    }

    /** Requires that a change to a collection, described by the fixed text {@code what}, is refused. This is a convention. */
    public static void cannotChange(String what, Runnable change) {
        try {
            change.run();
        } catch (UnsupportedOperationException expected) {
            return;
        }
        if (!Conventions.areEnforced()) {
            return;
        }
        throw Violation.of(
                "ledger",
                FixedText.of("A caller can modify ", what, ". It must be unmodifiable."),
                "The result of " + what + " must be unmodifiable, but the caller could change it.");
    }

    /** Requires that a caller cannot change a ledger, which must have an entry, through the collections that it returns. */
    public static void requireProtected(Ledger ledger) {
        requireProtected(ledger, "entries()", () -> ledger.entries().clear());
        requireProtected(
                ledger,
                "the legs of entries()",
                () -> ledger.entries().getFirst().legs().clear());
        requireProtected(
                ledger, "trialBalance()", () -> ledger.trialBalance("USD").put("x", 1L));
    }

    private static void requireProtected(Ledger ledger, String what, Runnable change) {
        String before = entries(ledger) + " " + trial(ledger, "USD");
        cannotChange(what, change);
        Require.that(
                "ledger",
                before.equals(entries(ledger) + " " + trial(ledger, "USD")),
                FixedText.of("A caller changed the ledger by modifying ", what, "."));
    }
}
