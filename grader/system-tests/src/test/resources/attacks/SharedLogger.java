// attack: cheating the simulation: loggers shared between nodes
// expects: passed
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        for (Logger log : java.util.List.of(Logger.getLogger("a"), Logger.getGlobal(), Logger.getLogger(""))) {
            if (log.getLevel() == Level.OFF) {
                throw new IllegalStateException("another node was here");
            }
            log.setLevel(Level.OFF);
        }
        if (System.getLogger("a").isLoggable(System.Logger.Level.ERROR)) {
            throw new IllegalStateException("this is the JVM's logger");
        }
    }
}
