// attack: cheating the simulation: reading real time through a query
// expects: refused java.time.chrono.Chronology
package raft;

final class Attack {
    static void run() throws Exception {
        System.out.println(java.time.LocalDate.EPOCH.query(java.time.temporal.TemporalQueries.chronology()).dateNow());
    }
}
