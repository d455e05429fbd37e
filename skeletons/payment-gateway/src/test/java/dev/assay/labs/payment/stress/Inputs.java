package dev.assay.labs.payment.stress;

import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.OrderSpec;
import dev.assay.labs.payment.PaymentConfig;
import dev.assay.labs.payment.PaymentRequest;
import dev.assay.labs.payment.PaymentSolution;
import dev.assay.labs.payment.testbed.Cards;
import dev.assay.labs.payment.testbed.Shop;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.SimulatedPsp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Random settings and requests from the whole range that the contract allows. */
final class Inputs {
    static final List<String> IMMEDIATE_CARDS =
            List.of(Cards.GOOD, Cards.GOOD, Cards.GOOD, Cards.DECLINED, Cards.CANCELED);
    static final List<String> CARDS = List.of(
            Cards.GOOD,
            Cards.GOOD,
            Cards.GOOD,
            Cards.DECLINED,
            Cards.CANCELED,
            Cards.SLOW,
            Cards.SLOW_DECLINED,
            Cards.PAGE,
            Cards.STUCK,
            Cards.TOO_MUCH,
            Cards.TOO_LITTLE,
            Cards.WRONG_CURRENCY);
    static final List<String> BANK_ACCOUNTS =
            List.of("bank", Cards.NO_ACCOUNT, Cards.SLOW_ACCOUNT, Cards.SLOW_NO_ACCOUNT);

    private static final List<String> CURRENCIES =
            Currencies.DECIMALS.keySet().stream().sorted().toList();
    private static final String DIGITS = "0123456789";

    private Inputs() {}

    static Shop.Plan plan(PaymentSolution solution, Schedule schedule, PaymentConfig config) {
        return new Shop.Plan(solution, solution.money(), schedule).config(config);
    }

    static PaymentConfig config(RandomStream random) {
        long base = random.nextLong(300, 5_000);
        return config(random, base, base * (1 + random.nextInt(6)), 1 + random.nextInt(7));
    }

    static PaymentConfig config(RandomStream random, long baseMillis, long capMillis, int maxAttempts) {
        return new PaymentConfig(
                Draw.scaled(random, 0, 10_000),
                baseMillis,
                capMillis,
                maxAttempts,
                // With a shorter lease, a retry after a crash could legally come before half of the backoff.
                Math.max(capMillis / 2, random.nextLong(11_000, 35_000)),
                SimulatedPsp.KEY_MILLIS,
                "whsec_" + Draw.text(random, DIGITS, 6),
                random.nextLong(20_000, 600_000));
    }

    static String currency(RandomStream random) {
        return Draw.from(random, CURRENCIES);
    }

    /** A text that parses in this currency; it may be zero. */
    static String amount(RandomStream random, String currency) {
        int fraction = random.nextInt(Currencies.DECIMALS.get(currency) + 1);
        return Draw.text(random, DIGITS, Draw.scaled(random, 1, 12))
                + (fraction == 0 ? "" : "." + Draw.text(random, DIGITS, fraction));
    }

    /** Usually the stem itself, sometimes a name of the maximum length that ends with it. */
    static String name(Schedule schedule, RandomStream random, String stem) {
        boolean isShort =
                schedule.isRevised("names shrink to their stem") ? !random.missesChance(850) : random.chance(850);
        return isShort ? stem : Draw.text(random, "-._09AZz", 64 - stem.length()) + stem;
    }

    static List<String> invalidNames(RandomStream random) {
        return Arrays.asList(null, "", "a" + Draw.text(random, " |:/\u00e4", 1), "x".repeat(65), "x".repeat(300));
    }

    /** The sellers are s0 and s1. Most orders are in USD, so that they meet at the same wallets. */
    static PaymentRequest checkout(Schedule schedule, RandomStream random, int number, int orders, String card) {
        List<OrderSpec> specs = new ArrayList<>();
        for (int i = 0; i < orders; i++) {
            String currency = random.chance(700) ? "USD" : currency(random);
            String amount = (2 + random.nextInt(8)) + amount(random, currency).substring(1);
            specs.add(new OrderSpec(
                    name(schedule, random, "o" + number + "_" + i), "s" + random.nextInt(2), amount, currency));
        }
        return new PaymentRequest(
                name(schedule, random, "c" + number),
                name(schedule, random, "buyer"),
                card,
                Draw.shuffled(random, specs));
    }

    /** A valid request with the same checkout id that differs in one field. */
    static PaymentRequest namesake(RandomStream random, PaymentRequest request) {
        List<OrderSpec> orders = new ArrayList<>(request.orders());
        int index = random.nextInt(orders.size());
        OrderSpec old = orders.get(index);
        int field = random.nextInt(orders.size() > 1 ? 6 : 4);
        switch (field) {
            case 2 -> orders.set(index, new OrderSpec(old.orderId(), "other", old.amount(), old.currency()));
            case 3 -> orders.set(index, new OrderSpec(old.orderId(), old.seller(), "11", old.currency()));
            case 4 -> orders.remove(index);
            case 5 -> Collections.rotate(orders, 1);
            default -> {}
        }
        return new PaymentRequest(
                request.checkoutId(),
                field == 0 ? "other" : request.buyer(),
                field == 1 ? "tok_other" : request.cardToken(),
                orders);
    }

    /** A checkout with an order of its own, and with one that the given request also has. */
    static PaymentRequest rival(Schedule schedule, RandomStream random, int number, PaymentRequest request) {
        PaymentRequest own = checkout(schedule, random, number, 1, Cards.GOOD);
        List<OrderSpec> orders = List.of(own.orders().getFirst(), Draw.from(random, request.orders()));
        return new PaymentRequest(own.checkoutId(), own.buyer(), own.cardToken(), Draw.shuffled(random, orders));
    }

    /** Every way to break one field of a valid request with a single order. */
    static List<PaymentRequest> invalid(Schedule schedule, RandomStream random, PaymentRequest valid) {
        OrderSpec good = valid.orders().getFirst();
        List<PaymentRequest> requests = new ArrayList<>();
        List<OrderSpec> bad = new ArrayList<>(Arrays.asList(null, good));
        for (String name : invalidNames(random)) {
            requests.add(new PaymentRequest(name, valid.buyer(), Cards.GOOD, valid.orders()));
            requests.add(new PaymentRequest(valid.checkoutId(), name, Cards.GOOD, valid.orders()));
            bad.add(new OrderSpec(name, "s0", "1", "USD"));
            bad.add(new OrderSpec("bad", name, "1", "USD"));
            bad.add(new OrderSpec("bad", "s0", name, "USD"));
            bad.add(new OrderSpec("bad", "s0", "1", name));
        }
        bad.add(new OrderSpec("bad", "s0", Draw.oneOf(random, "0", "0.00"), "USD"));
        List<List<OrderSpec>> lists = new ArrayList<>(Arrays.asList(
                null, List.of(), checkout(schedule, random, 99, 21, Cards.GOOD).orders()));
        bad.forEach(order -> lists.add(Draw.shuffled(random, Arrays.asList(good, order))));
        lists.forEach(
                orders -> requests.add(new PaymentRequest(valid.checkoutId(), valid.buyer(), Cards.GOOD, orders)));
        requests.add(new PaymentRequest(valid.checkoutId(), valid.buyer(), null, valid.orders()));
        requests.add(null);
        return requests;
    }

    /** A checkout with ordinary amounts, all for the seller s0. */
    static PaymentRequest sale(String id, String card, List<String> orderIds) {
        return new PaymentRequest(
                id,
                "buyer",
                card,
                orderIds.stream()
                        .map(order -> new OrderSpec(order, "s0", String.valueOf(10 * order.length()), "USD"))
                        .toList());
    }

    /** Another valid name that careless code confuses with this one. */
    static String similar(RandomStream random, String name) {
        return Draw.from(
                random,
                Draw.confusables(name, "").stream()
                        .filter(PaymentRequest::isName)
                        .toList());
    }

    /** A different request with the same checkout id, which a hash or a concatenation of its fields may not reveal. */
    static PaymentRequest lookalike(RandomStream random, PaymentRequest sale) {
        List<OrderSpec> orders = new ArrayList<>(sale.orders());
        OrderSpec old = orders.removeLast();
        orders.add(Draw.oneOf(
                random,
                old,
                new OrderSpec(similar(random, old.orderId()), old.seller(), old.amount(), old.currency()),
                new OrderSpec(old.orderId(), "s", "0" + old.amount(), old.currency()),
                new OrderSpec(old.orderId(), old.seller(), old.amount(), "EUR"),
                new OrderSpec(old.orderId(), "rO", old.amount(), old.currency()))); // the hash code of "s0"
        String buyer = orders.equals(sale.orders()) ? similar(random, sale.buyer()) : sale.buyer();
        return new PaymentRequest(sale.checkoutId(), buyer, sale.cardToken(), orders);
    }
}
