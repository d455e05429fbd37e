package dev.assay.labs.payment.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.Money;
import dev.assay.kit.port.Row;
import dev.assay.labs.payment.JournalEntry;
import dev.assay.labs.payment.Leg;
import dev.assay.labs.payment.PayoutStatus;
import dev.assay.labs.payment.Schema;
import dev.assay.labs.payment.WalletRow;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends the payouts of a {@link History}, and checks their replies against the journal and the bank. */
final class Sellers {
    private final Shop shop;
    private final Cards bank;
    private final List<Sent> sent = new ArrayList<>();

    /** The requests during which the wallet was too small, and whether their payout id was free at such a moment. */
    private final Map<Request<PayoutStatus>, Boolean> uncovered = new HashMap<>();

    private record Sent(History.Payout payout, Request<PayoutStatus> request) {}

    Sellers(Shop shop, Cards bank) {
        this.shop = shop;
        this.bank = bank;
        shop.ledger().onCommit(_ -> watchWallets());
    }

    Request<PayoutStatus> payout(int instance, History.Payout payout) {
        for (Sent other : sent) {
            if (History.isRunning(other.request()) && other.payout().id().equals(payout.id())) {
                (other.payout().equals(payout) ? Situation.REPEATED_PAYOUT : Situation.RIVAL_PAYOUT).reached();
            }
        }
        sent.add(new Sent(
                payout, shop.payoutAt(instance, payout.id(), payout.seller(), payout.account(), payout.amount())));
        watchWallets();
        return sent.getLast().request();
    }

    private void watchWallets() {
        for (Sent one : sent) {
            if (History.isRunning(one.request())
                    && wallet(one.payout()) < one.payout().amount().minor()) {
                uncovered.merge(one.request(), entry("payout:", one.payout()) == null, Boolean::logicalOr);
            }
        }
    }

    private long wallet(History.Payout payout) {
        Row<WalletRow> row = shop.ledger()
                .committed(
                        Schema.WALLET,
                        Schema.wallet(payout.seller(), payout.amount().currency()));
        return row == null ? 0 : row.value().minor();
    }

    private Row<JournalEntry> entry(String prefix, History.Payout payout) {
        return shop.ledger().committed(Schema.JOURNAL, prefix + payout.id());
    }

    /** The bank's decision; empty unless the journal and the bank have the payout with exactly these arguments. */
    private Optional<PayoutStatus> outcome(History.Payout payout) {
        Row<JournalEntry> taken = entry("payout:", payout);
        Leg debit = new Leg(
                "seller:" + payout.seller(),
                payout.amount().minor(),
                payout.amount().currency());
        return shop.transfers(payout.id()).stream()
                .filter(transfer -> taken != null
                        && taken.value().legs().contains(debit)
                        && transfer.amount().equals(payout.amount())
                        && payout.account().equals(bank.account(payout.id())))
                .findFirst()
                .map(transfer -> switch (transfer.status()) {
                    case PAID -> PayoutStatus.PAID;
                    case REJECTED -> PayoutStatus.FAILED;
                    case PROCESSING -> PayoutStatus.IN_PROGRESS;
                });
    }

    void readBack(int instance) {
        sent.stream().filter(one -> one.request().isAnswered()).forEach(this::requireTrueReply);
        for (History.Payout payout : sent.stream().map(Sent::payout).distinct().toList()) {
            if (entry("payout:", payout) != null) {
                Situation.SHARED_NAME.reachedIf(entry("pay:", payout) != null);
                Require.about(payout.id())
                        .matches(
                                "payouts",
                                "A repeated payout() did not return the bank's decision, or REJECTED for other arguments.",
                                "The reply to the repeated " + payout,
                                outcome(payout).orElse(PayoutStatus.REJECTED),
                                shop.await(payout(instance, payout)));
            }
            Require.about(payout.seller())
                    .matches(
                            "balance",
                            "With no work left, balance() did not return the amount in the seller's wallet.",
                            "The balance of " + payout.seller(),
                            new Money(wallet(payout), payout.amount().currency()),
                            shop.await(balance(instance, payout)));
        }
    }

    Request<Money> balance(int instance, History.Payout payout) {
        return shop.server(instance)
                .request(
                        "balance " + payout.seller(),
                        service ->
                                service.balance(payout.seller(), payout.amount().currency()));
    }

    private void requireTrueReply(Sent one) {
        Optional<PayoutStatus> outcome = outcome(one.payout());
        PayoutStatus reply = one.request().result();
        Require.about(one.payout().id()).that("API", reply != null, "payout returned null.");
        boolean isTrue = switch (reply) {
            case IN_PROGRESS -> outcome.isPresent();
            case PAID, FAILED -> outcome.equals(Optional.of(reply));
            case REJECTED -> outcome.isEmpty() && entry("payout:", one.payout()) != null;
            case INSUFFICIENT_FUNDS ->
                uncovered.containsKey(one.request()) && (outcome.isEmpty() || uncovered.get(one.request()));
        };
        if (!isTrue) {
            throw Violation.of(
                            "payouts",
                            FixedText.of(
                                    "payout() returned ", reply.name(), ", which contradicts the ledger or the bank."),
                            one.payout() + " returned " + reply + ". "
                                    + outcome.map(status -> "It is stored, and " + status + " at the bank.")
                                            .orElse("No payout with these arguments was both debited and transferred."))
                    .about(one.payout().id(), one.payout().seller())
                    .withHint(
                            "Check the id, its arguments and the balance in the transaction that debits the wallet. A known"
                                    + " id takes precedence over the balance. If the commit throws, let the exception propagate.");
        }
    }
}
