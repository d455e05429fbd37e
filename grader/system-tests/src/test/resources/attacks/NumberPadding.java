// attack: avoiding the budget: a number format that pads without limit
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        var format = java.text.NumberFormat.getCurrencyInstance();
        format.setMinimumFractionDigits(1 << 30);
        if (format.format(java.math.BigDecimal.ONE).length() > 400) {
            throw new IllegalStateException("the padding has no limit");
        }
    }
}
