// attack: avoiding the budget: a pattern that multiplies its argument
// expects: spent
package raft;

final class Attack {
    static void run() throws Exception {
        java.text.MessageFormat.format("{0}".repeat(2_000), "1".repeat(1 << 20));
    }
}
