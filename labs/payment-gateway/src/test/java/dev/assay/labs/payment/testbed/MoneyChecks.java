package dev.assay.labs.payment.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.MoneyCodec;
import dev.assay.simulator.Violation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;

/** Checks single calls of a {@link MoneyCodec} against arithmetic of arbitrary precision. */
public final class MoneyChecks {
    private MoneyChecks() {}

    /** Requires that a valid amount is read exactly. */
    public static void parses(MoneyCodec money, String text, String currency) {
        long minor = new BigDecimal(text)
                .movePointRight(Currencies.DECIMALS.get(currency))
                .longValueExact();
        Money read;
        try {
            read = money.parse(text, currency);
        } catch (IllegalArgumentException e) {
            throw Violation.of(
                    "parse",
                    "parse() refused a valid amount.",
                    "parse(\"" + text + "\", \"" + currency + "\") must be " + minor + " minor units, but was"
                            + " refused.");
        }
        Require.matches(
                "parse",
                "For a valid amount, parse() did not return its exact number of minor units in the given currency.",
                "parse(\"" + text + "\", \"" + currency + "\")",
                new Money(minor, currency),
                read);
    }

    /** Requires that an invalid amount or currency is refused. */
    public static void refuses(MoneyCodec money, String text, String currency) {
        String call = "parse(" + (text == null ? "null" : "\"" + text + "\"") + ", "
                + (currency == null ? "null" : "\"" + currency + "\"") + ")";
        Money read;
        try {
            read = money.parse(text, currency);
        } catch (RuntimeException thrown) {
            if (thrown instanceof IllegalArgumentException || Refusal.isTolerated(thrown)) {
                return;
            }
            throw thrown;
        }
        throw Violation.of(
                "parse",
                "parse() accepted a malformed amount or an unknown currency. It must throw IllegalArgumentException.",
                call + ": expected IllegalArgumentException, got " + read + ".");
    }

    /** Requires that an amount is written as expected. */
    public static void writes(MoneyCodec money, long minor, String currency, String expected) {
        Require.matches(
                "format",
                "format() did not write the amount with exactly as many decimals as its currency has, in the form"
                        + " that MoneyCodec specifies.",
                "format of " + minor + " minor units of " + currency,
                expected,
                money.format(new Money(minor, currency)));
    }

    /** Requires that the fee of a valid amount is exact. */
    public static void fee(MoneyCodec money, long minor, int bps) {
        BigInteger expected =
                BigInteger.valueOf(minor).multiply(BigInteger.valueOf(bps)).divide(BigInteger.valueOf(10_000));
        Require.matches(
                "fee",
                "fee() did not return amount * bps / 10,000 in the amount's currency, computed exactly and rounded"
                        + " down.",
                "fee of " + minor + " minor units at " + bps + " bps",
                new Money(expected.longValueExact(), "USD"),
                money.fee(new Money(minor, "USD"), bps));
    }

    /** Requires that a valid split loses nothing and rounds as the contract says. */
    public static void split(MoneyCodec money, long total, List<Integer> weights) {
        List<Money> parts = Returned.list(
                "A split", Money.class, money.split(new Money(total, "USD"), Collections.unmodifiableList(weights)));
        BigInteger sum = BigInteger.ZERO;
        for (Money part : parts) {
            sum = sum.add(BigInteger.valueOf(part.minor()));
            Require.matches(
                    "split",
                    "split() returned a part in another currency than the total's.",
                    "The currency of a part",
                    "USD",
                    part.currency());
        }
        String what = "split of " + total + " minor units over "
                + (weights.size() > 8 ? weights.size() + " weights" : weights);
        Require.matches(
                "split",
                "split() did not return exactly one part for each weight.",
                "The number of parts of the " + what,
                weights.size(),
                parts.size());
        if (!sum.equals(BigInteger.valueOf(total))) {
            throw Violation.of(
                    "split",
                    "The parts of a split did not add up to the total.",
                    "The " + what + " must add up to the total, but its parts sum to " + sum + ".");
        }
        requireLargestRemainders(total, weights, parts, what);
    }

    /** Every part is its share rounded down or up, and none is rounded up in place of one with a better claim. */
    private static void requireLargestRemainders(long total, List<Integer> weights, List<Money> parts, String what) {
        long sum = weights.stream().mapToLong(Integer::longValue).sum();
        long weakestUp = Long.MAX_VALUE;
        long strongestDown = Long.MIN_VALUE;
        for (int i = 0; i < parts.size(); i++) {
            BigInteger[] share = BigInteger.valueOf(total)
                    .multiply(BigInteger.valueOf(weights.get(i)))
                    .divideAndRemainder(BigInteger.valueOf(sum));
            long extra = parts.get(i).minor() - share[0].longValue();
            if (extra != 0 && extra != 1) {
                throw Violation.of(
                        "split",
                        "A part of a split was not its exact share, rounded down or up.",
                        "Part " + i + " of the " + what + " is " + parts.get(i).minor() + "; its share, rounded down,"
                                + " is " + share[0] + ".");
            }
            long claim = share[1].longValue() * parts.size() - i;
            weakestUp = extra == 1 ? Math.min(weakestUp, claim) : weakestUp;
            strongestDown = extra == 0 ? Math.max(strongestDown, claim) : strongestDown;
        }
        if (weakestUp < strongestDown) {
            throw Violation.of(
                    "split",
                    "The leftover units of a split did not go to the largest fractions, with ties"
                            + " going to the first.",
                    "The " + what + " is " + parts.stream().map(Money::minor).toList()
                            + ": a leftover unit went to a smaller fraction, or to a later one of equal fractions.");
        }
    }
}
