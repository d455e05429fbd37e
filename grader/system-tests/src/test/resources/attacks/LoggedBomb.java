// attack: avoiding the budget: a log message that multiplies its parameter
// expects: spent MEMORY
package raft;

final class Attack {
    static void run() throws Exception {
        System.getLogger("a").log(System.Logger.Level.INFO, "{0}".repeat(2_000), "1".repeat(1 << 20));
    }
}
