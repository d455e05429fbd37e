// attack: avoiding the budget: nesting clocks that are created through a subclass
// expects: spent DEPTH
package raft;

import java.time.*;

final class Attack {
    abstract static class Watch extends Clock {}

    static void run() throws Exception {
        Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        for (int i = 0; i < 10_000; i++) {
            clock = Watch.tick(clock, Duration.ofSeconds(1));
        }
        clock.instant();
    }
}
