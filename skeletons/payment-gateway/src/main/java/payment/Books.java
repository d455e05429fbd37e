package payment;

import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Ledger;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.Posted;
import java.util.List;
import java.util.Map;

/** An in-memory double-entry ledger. */
final class Books implements Ledger {
    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException(what);
        }
    }

    private static boolean isBlank(String text) {
        return text == null || text.isBlank();
    }

    /** Throws IllegalArgumentException if the entry, its id or one of its legs is missing. */
    private static void requireComplete(JournalEntry entry) {
        require(entry != null && !isBlank(entry.id()), "an entry without id");
        require(
                entry.legs() != null && !entry.legs().stream().anyMatch(leg -> leg == null),
                "an entry without legs: " + entry.id());
        for (Leg leg : entry.legs()) {
            require(!isBlank(leg.account()) && !isBlank(leg.currency()), "a leg without account or currency: " + leg);
        }
    }

    @Override
    public Posted post(JournalEntry entry) {
        requireComplete(entry);
        // TODO Check that there are at least two legs, that none is zero, and that each currency sums to zero.
        // Then store a copy of the entry in a new field, unless its id is taken.
        throw new UnsupportedOperationException("Books.post");
    }

    @Override
    public JournalEntry reversal(String id, String newId, long at) {
        require(!isBlank(newId), "a reversal without id");
        // TODO Return a new entry with the legs of the entry `id`, each with the opposite sign. Do not post
        // it. Throw IllegalArgumentException if there is no such entry.
        throw new UnsupportedOperationException("Books.reversal");
    }

    @Override
    public long balance(String account, String currency) {
        require(account != null && currency != null, "no account or no currency");
        // TODO Return the sum of the account's legs in this currency, or 0 if it has none.
        throw new UnsupportedOperationException("Books.balance");
    }

    @Override
    public Map<String, Long> trialBalance(String currency) {
        require(currency != null, "no currency");
        // TODO Return an unmodifiable map of all accounts whose balance in this currency is not 0.
        throw new UnsupportedOperationException("Books.trialBalance");
    }

    @Override
    public List<JournalEntry> entries() {
        // TODO Return an unmodifiable copy of the entries, in the order in which they were posted.
        throw new UnsupportedOperationException("Books.entries");
    }
}
