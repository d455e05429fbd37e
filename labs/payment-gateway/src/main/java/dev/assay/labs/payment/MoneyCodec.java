package dev.assay.labs.payment;

import dev.assay.kit.port.Money;
import java.util.List;

/** Parses and formats amounts, and calculates with them exactly. Keeps no state between calls. */
public interface MoneyCodec {
    /**
     * Parses an amount: 1 to 12 digits, optionally followed by a point and at least one decimal, up to the currency's
     * number of decimals. It has no sign, space or exponent, and only the digits 0 to 9. {@code "1.2"} of USD is 120
     * minor units, {@code "5"} of JPY is 5.
     *
     * @throws IllegalArgumentException if the text has any other form ({@code "1.230"} of USD, {@code "5.0"} of JPY),
     *     the currency is not in {@link Currencies}, or one of them is null
     */
    Money parse(String amount, String currency);

    /**
     * Writes an amount with exactly its currency's decimals: {@code "1.20"}, {@code "0.05"}, {@code "5"}. A negative
     * amount starts with {@code -}. Formatting an amount that {@link #parse} returned and parsing the result gives the
     * same amount.
     *
     * @throws IllegalArgumentException if the currency is not in {@link Currencies}, or the amount is null
     */
    String format(Money money);

    /**
     * What the platform keeps of an amount: {@code amount * bps / 10,000}, rounded down, exactly.
     *
     * @param amount 0 to 10^15 minor units
     * @param bps hundredths of a percent, 0 to 10,000
     * @throws IllegalArgumentException if one of them is out of range or null
     */
    Money fee(Money amount, int bps);

    /**
     * Splits an amount by weights, so that nothing is lost. Each part gets {@code total * weight / sum}, rounded down.
     * The remainder is distributed one minor unit at a time to the parts with the largest fractions. If fractions are
     * equal, the earlier part comes first.
     *
     * @param total 0 to 10^15 minor units
     * @param weights 0 to 1,000,000 each, at least one above 0, at most 1,000 of them
     * @return one part for each weight, in their order
     * @throws IllegalArgumentException if one of them is out of range or null
     */
    List<Money> split(Money total, List<Integer> weights);
}
