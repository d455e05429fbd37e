package payment;

import dev.assay.kit.port.Money;
import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.MoneyCodec;
import java.util.List;

/** Parses, formats and divides amounts, using only integer arithmetic. */
final class Amounts implements MoneyCodec {
    private static final int MOST_DIGITS = 12;
    private static final long MOST = 1_000_000_000_000_000L;
    private static final int WHOLE_BPS = 10_000;
    private static final int HEAVIEST = 1_000_000;
    private static final int MOST_PARTS = 1_000;

    /** The number of decimals of a currency. Throws IllegalArgumentException for an unknown one. */
    private static int decimals(String currency) {
        Integer decimals = currency == null ? null : Currencies.DECIMALS.get(currency);
        if (decimals == null) {
            throw new IllegalArgumentException("the currency " + currency + " is unknown");
        }
        return decimals;
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException(what);
        }
    }

    @Override
    public Money parse(String amount, String currency) {
        int decimals = decimals(currency);
        require(amount != null, "an amount that is null");
        // TODO Convert the text to minor units without using a double: "1.2" USD is 120. Throw
        // IllegalArgumentException unless it is 1 to 12 digits, optionally followed by a point and 1 to
        // `decimals` digits.
        throw new UnsupportedOperationException("Amounts.parse");
    }

    @Override
    public String format(Money money) {
        require(money != null, "an amount that is null");
        int decimals = decimals(money.currency());
        // TODO Write the amount with exactly `decimals` decimals: 5 minor units of USD are "0.05". It may be
        // negative.
        throw new UnsupportedOperationException("Amounts.format");
    }

    @Override
    public Money fee(Money amount, int bps) {
        require(amount != null && amount.minor() >= 0 && amount.minor() <= MOST, "no amount for a fee: " + amount);
        require(bps >= 0 && bps <= WHOLE_BPS, "no fee: " + bps);
        // TODO Return amount * bps / 10,000, rounded down. Take care: the product may not fit in a long.
        throw new UnsupportedOperationException("Amounts.fee");
    }

    @Override
    public List<Money> split(Money total, List<Integer> weights) {
        require(total != null && total.minor() >= 0 && total.minor() <= MOST, "no amount to split: " + total);
        require(weights != null && weights.size() <= MOST_PARTS, "no weights, or too many");
        long sum = 0;
        for (Integer weight : weights) {
            require(weight != null && weight >= 0 && weight <= HEAVIEST, "no weight: " + weight);
            sum += weight;
        }
        require(sum > 0, "weights that sum to 0");
        // TODO Give each weight total * weight / sum, rounded down. Then give one leftover unit each to the
        // parts with the largest fractions. The product may not fit in a long.
        throw new UnsupportedOperationException("Amounts.split");
    }
}
