package capacity;

import dev.assay.labs.capacity.*;
import java.util.Optional;

/** Plans the delivery of music. */
final class MusicPlanner {
    private MusicPlanner() {}

    static Music.Plan plan(Music.Workload workload) {
        // TODO Start with this plan, which falls over. Repair it, and then replace its numbers with formulas.
        // return new Music.Plan(12, Optional.of(new Music.Edges(20, 11, 40)));
        throw new UnsupportedOperationException("MusicPlanner.plan");
    }
}
