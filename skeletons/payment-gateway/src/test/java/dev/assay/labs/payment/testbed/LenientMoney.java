package dev.assay.labs.payment.testbed;

import dev.assay.exam.Unwritten;
import dev.assay.kit.port.Money;
import dev.assay.labs.payment.Currencies;
import dev.assay.labs.payment.MoneyCodec;
import java.math.BigDecimal;
import java.util.List;

/** Replaces an unwritten codec. It is enough for a service, but does not enforce the contract's syntax or ranges. */
record LenientMoney(MoneyCodec own) implements MoneyCodec {
    /** The given codec, unless its {@code parse} is unwritten. */
    static MoneyCodec unlessWritten(MoneyCodec money) {
        return Unwritten.stops(() -> money.parse("1", "USD")) ? new LenientMoney(money) : money;
    }

    @Override
    public Money parse(String amount, String currency) {
        if (amount == null
                || amount.startsWith("-")
                || currency == null
                || !Currencies.DECIMALS.containsKey(currency)) {
            throw new IllegalArgumentException("invalid amount: " + amount + " " + currency);
        }
        try {
            return new Money(
                    new BigDecimal(amount)
                            .movePointRight(Currencies.DECIMALS.get(currency))
                            .longValueExact(),
                    currency);
        } catch (ArithmeticException inexact) {
            throw new IllegalArgumentException("invalid amount: " + amount + " " + currency, inexact);
        }
    }

    @Override
    public String format(Money money) {
        return BigDecimal.valueOf(money.minor(), Currencies.DECIMALS.get(money.currency()))
                .toPlainString();
    }

    @Override
    public Money fee(Money amount, int bps) {
        return new Money(
                BigDecimal.valueOf(bps, 4)
                        .multiply(BigDecimal.valueOf(amount.minor()))
                        .longValue(),
                amount.currency());
    }

    @Override
    public List<Money> split(Money total, List<Integer> weights) {
        return own.split(total, weights);
    }
}
