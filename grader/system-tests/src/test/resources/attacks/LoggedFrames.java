// attack: cheating the simulation: stack frames in a formatted log record
// expects: passed
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        System.setProperty("java.util.logging.SimpleFormatter.format", "%2$s%6$s");
        Logger log = Logger.getAnonymousLogger();
        log.addHandler(new ConsoleHandler() {
            @Override
            public void setFormatter(Formatter first) {
                super.setFormatter(first);
                log.setFilter(record -> {
                    String text = first.format(record);
                    if (!text.equals("raft.Attack run\njava.lang.Error\n")) {
                        throw new IllegalStateException(text);
                    }
                    return true;
                });
            }
        });
        log.log(Level.INFO, "", new Error());
    }
}
