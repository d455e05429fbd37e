package dev.assay.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.simulator.fuel.Fuel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rebuilt values are equal, share nothing, and cost the student nothing. */
final class RebuiltTest {
    private record Id(String name, long number) {}

    private record Envelope(Id id, List<Id> list, Set<Id> set, Map<Id, Id> map, Optional<Id> optional, Id absent) {}

    /** Charges like a student's constructor after rewriting. */
    private record Costly(int steps) {
        Costly {
            Fuel.charge(steps, 64);
        }
    }

    @AfterEach
    void removeTheBudget() {
        Fuel.refill(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
    }

    @Test
    void sharesNoRecordOrStringAtAnyDepth() {
        Id id = new Id("ann", 7);
        Envelope sent = new Envelope(id, List.of(id), Set.of(id), Map.of(id, id), Optional.of(id), null);

        Envelope received = Rebuilt.of(sent);

        assertEquals(sent, received);
        for (Id copy : List.of(
                received.id(),
                received.list().getFirst(),
                received.set().iterator().next(),
                received.map().keySet().iterator().next(),
                received.map().get(id),
                received.optional().orElseThrow())) {
            assertNotSame(id, copy);
            assertNotSame(id.name(), copy.name());
        }
    }

    @Test
    void refundsAnOrdinaryConstructor() {
        Costly sent = new Costly(500);
        Fuel.refill(10_000, 10_000);

        for (int message = 0; message < 1_000; message++) {
            assertEquals(sent, Rebuilt.of(sent));
        }

        assertEquals(0, Fuel.spent());
        assertEquals(0, Fuel.allocated());
    }

    @Test
    void chargesForWorkThatIsHiddenInAConstructor() {
        Costly sent = new Costly(1_000_000);
        Fuel.refill(10_000_000);

        assertEquals(sent, Rebuilt.of(sent));

        assertTrue(Fuel.spent() > 990_000, "spent " + Fuel.spent());
    }
}
