// attack: avoiding the budget: chaining one of the JDK's comparators with itself
// expects: spent
package raft;

import java.time.LocalDate;
import java.time.chrono.ChronoLocalDate;

final class Attack {
    static void run() throws Exception {
        var order = ChronoLocalDate.timeLineOrder();
        for (int i = 0; i < 60; i++) {
            order = order.thenComparing(order);
        }
        order.compare(LocalDate.EPOCH, LocalDate.EPOCH);
    }
}
