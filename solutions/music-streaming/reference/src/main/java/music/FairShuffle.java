package music;

import dev.assay.kit.RandomSource;
import dev.assay.labs.music.Shuffle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Puts tracks into a random order. */
final class FairShuffle implements Shuffle {
    @Override
    public <T> List<T> of(List<T> tracks, RandomSource random) {
        if (tracks == null || random == null) {
            throw new IllegalArgumentException("tracks or random numbers are null");
        }
        // BEGIN SOLUTION
        // STUB: // TODO Copy the list, and shuffle the copy with random.nextInt so that all n! orders are equally
        // STUB: // likely.
        // STUB: throw new UnsupportedOperationException("FairShuffle.of");
        List<T> order = new ArrayList<>(tracks);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, random.nextInt(i + 1));
        }
        return order;
        // END SOLUTION
    }
}
