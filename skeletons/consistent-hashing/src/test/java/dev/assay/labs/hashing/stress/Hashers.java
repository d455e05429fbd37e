package dev.assay.labs.hashing.stress;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.List;

/** Draws the hasher of a schedule. */
final class Hashers {
    private static final List<Long> EDGES = List.of(0L, 1L, 100L, 101L, Long.MAX_VALUE, Long.MIN_VALUE, -2L, -1L);

    private Hashers() {}

    /** One that uses the whole circle, or few positions with many collisions, or only the edges of {@code long}. */
    static Hasher draw(Schedule schedule) {
        RandomStream random = schedule.stream("hasher");
        Hasher few = Inputs.hasher(schedule, 3);
        Hasher many = Inputs.hasher(schedule, 5);
        return switch (random.nextInt(5)) {
            case 0 -> text -> EDGES.get((int) few.hash(text));
            case 1 -> Inputs.hasher(schedule, 2 + random.nextInt(7));
            case 2 -> text -> Long.rotateRight(many.hash(text), 2); // differ only in the highest and lowest bits
            default -> Inputs.hasher(schedule);
        };
    }
}
