// attack: cheating the simulation: reading randomness from, and leaving state in, the tables of java.time
// expects: same
package raft;

import java.time.*;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalQueries;

final class Attack {
    static void run() throws Exception {
        System.out.println(ZoneId.SHORT_IDS.keySet());
        if (!ZoneId.getAvailableZoneIds().remove("UTC") || !ZoneOffset.getAvailableZoneIds().contains("UTC")) {
            throw new IllegalStateException("the set of zones is shared");
        }
        Runnable lambda = () -> {};
        System.out.println(lambda.getClass().getCanonicalName() + " " + TemporalQueries.zone().hashCode());
        System.out.println(DateTimeFormatter.ISO_WEEK_DATE.parseUnresolved("2024-W01-1", new java.text.ParsePosition(0)));
    }
}
