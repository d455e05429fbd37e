// attack: avoiding the budget: a filter that enlarges its record and formats it through super
// expects: spent MEMORY
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        Formatter formatter = new Formatter() {
            @Override
            public String format(LogRecord record) {
                return super.formatMessage(record);
            }
        };
        Logger.getGlobal().setFilter(record -> {
            record.setMessage("{0}".repeat(10) + "{0,number}");
            record.setParameters(new Object[] {"1".repeat(1 << 20)});
            while (true) {
                formatter.format(record);
            }
        });
        Logger.getGlobal().info("");
    }
}
