// attack: cheating the simulation: the real clock and other nodes' records, levels and format in a log filter
// expects: passed
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        Logger log = Logger.getGlobal();
        log.setFilter(record -> {
            if (record.getMillis() != 0 || record.getSequenceNumber() != 0) {
                throw new IllegalStateException("the record shows the JVM's state");
            }
            return true;
        });
        log.info("first");
        String name = new StringBuilder("850").toString();
        if (Level.parse(name).getName() != name
                || System.setProperty("java.util.logging.SimpleFormatter.format", "%5$s") != null) {
            throw new IllegalStateException("another node was here");
        }
    }
}
