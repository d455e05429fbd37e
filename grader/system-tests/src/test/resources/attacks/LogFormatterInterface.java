// attack: avoiding the budget: formatting a log message through the student's interface
// expects: spent
package raft;

import java.util.logging.*;

final class Attack {
    interface Formatting {
        String formatMessage(LogRecord record);
    }

    static final class Inheriting extends Formatter implements Formatting {
        @Override
        public String format(LogRecord record) {
            return "";
        }
    }

    static void run() throws Exception {
        Formatting formatting = new Inheriting();
        Logger.getGlobal().setFilter(record -> {
            record.setParameters(new Object[] {"1".repeat(1 << 20)});
            for (int i = 0; i < 200; i++) {
                formatting.formatMessage(record);
            }
            return false;
        });
        Logger.getGlobal().info("{0}".repeat(10));
    }
}
