// attack: avoiding the budget: a formatter that returns the same long text
// expects: spent FUEL
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        String text = "x".repeat(1 << 20);
        Logger.getLogger("").getHandlers()[0].setFormatter(new Formatter() {
            @Override
            public String format(LogRecord record) {
                return text;
            }
        });
        while (true) {
            Logger.getGlobal().info("");
        }
    }
}
