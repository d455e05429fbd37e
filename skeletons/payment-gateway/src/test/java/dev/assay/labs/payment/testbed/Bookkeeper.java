package dev.assay.labs.payment.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.Row;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WalletRow;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedStore;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Watches every commit of the ledger's database. I1: entries balance in each currency, and none is changed or removed.
 * I2: a wallet holds
 * what the journal says that its seller has, after every commit, and never less than nothing.
 */
final class Bookkeeper {
    private static final String SELLER = "seller:";
    /** Clocks are up to 2 s off. */
    private static final long SKEW_MILLIS = 3_000;

    private final LongSupplier clock;
    private final long openedAt;
    private final Map<String, JournalEntry> entries = new TreeMap<>();
    private final Map<String, Long> owed = new TreeMap<>();
    private final Map<String, Long> wallets = new TreeMap<>();

    Bookkeeper(SimulatedStore ledger, LongSupplier clock) {
        this.clock = clock;
        this.openedAt = clock.getAsLong();
        ledger.onCommit(this::committed);
    }

    void opened(JournalEntry entry, String wallet, long minor) {
        entries.put(entry.id(), entry);
        owed.put(wallet, minor);
        wallets.put(wallet, minor);
    }

    boolean has(String id) {
        return entries.containsKey(id);
    }

    private void committed(List<SimulatedStore.Change> changes) {
        Set<String> touched = new TreeSet<>();
        for (SimulatedStore.Change change : changes) {
            if (change.table().equals(Schema.JOURNAL.name())) {
                posted(change, touched);
            } else if (change.table().equals(Schema.WALLET.name())) {
                Row<?> after = change.after();
                wallets.put(change.id(), after == null ? 0 : ((WalletRow) after.value()).minor());
                touched.add(change.id());
            }
        }
        for (String wallet : touched) {
            long holds = wallets.getOrDefault(wallet, 0L);
            if (holds < 0) {
                throw Violation.of(
                        "I2",
                        "A commit made a wallet negative.",
                        "The wallet " + wallet + " must never be negative, but a commit set it to "
                                + text(wallet, holds) + ".").about(wallet).found(holds)
                        .withHint("In payout, lock the wallet and check its balance in the transaction that debits it.");
            }
            if (holds != owed.getOrDefault(wallet, 0L)) {
                throw Violation.of(
                        "I2",
                        "After a commit, a wallet did not hold what the journal says its seller has.",
                        "After a commit, the wallet " + wallet + " holds " + text(wallet, holds) + ", but the seller's"
                                + " legs in the journal add up to " + text(wallet, owed.getOrDefault(wallet, 0L))
                                + ".").about(seller(wallet));
            }
        }
    }

    private void posted(SimulatedStore.Change change, Set<String> touched) {
        if (change.before() != null) {
            throw Violation.of(
                    "I1",
                    "A journal entry was changed or removed.",
                    "The journal entry " + change.id() + " was " + (change.after() == null
                            ? "removed. The journal is append-only."
                            : "written again. The journal is append-only, so each entry is written once."))
                    .about(reference(change.id()));
        }
        JournalEntry entry = (JournalEntry) change.after().value();
        if (!change.id().equals(entry.id()) || entry.legs() == null || entry.legs().size() < 2
                || entry.legs().stream().anyMatch(leg -> leg == null || leg.account() == null
                        || leg.currency() == null)) {
            throw Violation.of(
                    "I1",
                    "A journal row is not an entry with the row's id and at least two complete legs.",
                    "The journal's row " + change.id() + " must hold an entry with the same id and at least two"
                            + " complete legs, but holds " + entry
                            + ".").about(reference(change.id()));
        }
        long now = clock.getAsLong();
        boolean hasWrongTime = entry.postedAt() < openedAt - SKEW_MILLIS || entry.postedAt() > now + SKEW_MILLIS;
        if (hasWrongTime && Conventions.areEnforced()) {
            throw Violation.of(
                    "I1",
                    "A journal entry's postedAt is not the time at which it was made.",
                    "The journal entry " + entry.id() + " has postedAt = " + entry.postedAt() + ", but it must be the"
                            + " time at which the entry was created. The clock now shows " + now + ".")
                    .about(reference(change.id()));
        }
        Map<String, Long> sums = new TreeMap<>();
        for (Leg leg : entry.legs()) {
            if (leg.minor() == 0 && Conventions.areEnforced()) {
                throw Violation.of(
                        "I1",
                        "A journal entry has a leg of zero.",
                        "The journal entry " + entry.id() + " has a leg of 0 for the account " + leg.account() + ".")
                        .about(reference(change.id()))
                        .withHint("Leave out a leg whose amount is 0. The fee can be 0, and it can be the whole"
                                + " amount.");
            }
            sums.merge(leg.currency(), leg.minor(), Long::sum);
            if (leg.account().startsWith(SELLER)) {
                String wallet = Schema.wallet(leg.account().substring(SELLER.length()), leg.currency());
                owed.merge(wallet, -leg.minor(), Long::sum);
                touched.add(wallet);
            }
        }
        sums.forEach((currency, sum) -> {
            if (sum != 0) {
                throw Violation.of(
                        "I1",
                        "A journal entry is not balanced in one of its currencies.",
                        "The journal entry " + entry.id() + " is not balanced in " + currency + ": its legs sum to "
                                + sum + " minor units.").about(reference(change.id()));
            }
        });
        entries.put(entry.id(), entry);
    }

    /** The order id or payout id in the id of a journal entry. */
    private static String reference(String entryId) {
        return entryId.substring(entryId.indexOf(':') + 1);
    }

    private static String seller(String wallet) {
        return wallet.split("\\|", 2)[0];
    }

    private static String text(String wallet, long minor) {
        return Audit.text(minor, wallet.substring(wallet.indexOf('|') + 1));
    }

    /** What is wrong with a sale's entry; null if nothing is. */
    Violation sale(String orderId, String buyer, String seller, Money amount, int feeBps) {
        long fee = BigInteger.valueOf(amount.minor())
                .multiply(BigInteger.valueOf(feeBps))
                .divide(BigInteger.valueOf(10_000))
                .longValueExact();
        List<Leg> legs = new ArrayList<>();
        legs.add(new Leg("buyer:" + buyer, amount.minor(), amount.currency()));
        if (fee != amount.minor()) {
            legs.add(new Leg(SELLER + seller, fee - amount.minor(), amount.currency()));
        }
        if (fee != 0) {
            legs.add(new Leg("platform:fees", -fee, amount.currency()));
        }
        Violation wrong = compare("pay:" + orderId, legs);
        return wrong == null ? null : wrong.withHint("The fee is money.fee(amount, config.feeBps()). Debit the buyer"
                + " with the amount, and credit the platform with the fee and the seller with the rest.");
    }

    /** An entry of which nobody knows what it is for; null if there is none. */
    Violation strangers(Set<String> orders, Set<String> payouts) {
        for (String id : entries.keySet()) {
            int colon = id.indexOf(':');
            String name = id.substring(colon + 1);
            boolean isKnown = switch (colon < 0 ? "" : id.substring(0, colon)) {
                case "pay" -> orders.contains(name);
                case "payout", "settle" -> payouts.contains(name);
                case "opening" -> true;
                default -> false;
            };
            if (!isKnown) {
                return Violation.of(
                        "I5",
                        "The journal has an entry that belongs to no order and no payout.",
                        "The journal has an entry " + id + ", which belongs to no order and no payout.").about(name);
            }
        }
        return null;
    }

    boolean settlesToBank(String payout) {
        return entries.get("settle:" + payout).legs().stream().anyMatch(leg -> leg.account().equals("platform:bank"));
    }

    /** What is wrong with a settled payout's entries; null if nothing is. */
    Violation payout(String payout) {
        JournalEntry taken = entries.get("payout:" + payout);
        Leg debit = taken.legs().stream().filter(leg -> leg.account().startsWith(SELLER)).findFirst()
                .orElse(new Leg(SELLER + "?", 0, "?"));
        Violation wrong = compare("payout:" + payout, List.of(debit, new Leg("payouts:in-transit", -debit.minor(),
                debit.currency())));
        String credit = settlesToBank(payout) ? "platform:bank" : debit.account();
        return wrong != null ? wrong : compare("settle:" + payout, List.of(
                new Leg("payouts:in-transit", debit.minor(), debit.currency()), new Leg(credit, -debit.minor(),
                        debit.currency())));
    }

    private Violation compare(String id, List<Leg> expected) {
        List<Leg> legs = entries.get(id).legs();
        return sorted(legs).equals(sorted(expected))
                ? null
                : Violation.of(
                        "I5",
                        id.startsWith("pay:") ? "The journal entry of a sale does not have the legs that the contract"
                                + " lists for buyer, seller and fee."
                                : "A journal entry of a payout does not have the legs that the contract lists.",
                        "The journal entry " + id + " must have the legs " + expected + ", but has " + legs + ".")
                        .about(reference(id));
    }

    private static List<Leg> sorted(List<Leg> legs) {
        return legs.stream().filter(leg -> leg.minor() != 0).sorted(Comparator.comparing(Leg::account).thenComparing(Leg::minor)
                .thenComparing(Leg::currency)).toList();
    }
}
