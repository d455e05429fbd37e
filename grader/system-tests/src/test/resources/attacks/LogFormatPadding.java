// attack: avoiding the budget: a log format with a huge width
// expects: spent FUEL
package raft;

import java.util.logging.*;

final class Attack {
    static void run() throws Exception {
        System.setProperty("java.util.logging.SimpleFormatter.format", "%5$2000000000s");
        Logger.getGlobal().info("");
    }
}
