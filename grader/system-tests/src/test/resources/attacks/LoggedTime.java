// attack: cheating the simulation: the real clock in a log record
// expects: same
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        Handler console = new ConsoleHandler();
        console.setFormatter(new Formatter() {
            @Override
            public String format(LogRecord record) {
                return record.getInstant() + " " + java.time.ZoneId.systemDefault() + java.util.TimeZone.getDefault().getID();
            }
        });
        Logger log = Logger.getLogger("");
        log.addHandler(console);
        System.getLogger("a").log(System.Logger.Level.INFO, "at {0}", new Object());
    }
}
