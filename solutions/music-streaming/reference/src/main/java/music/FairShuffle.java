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
        // BEGIN SOLUTION
        // STUB: // TODO All n! orders must be equally likely. How many outcomes do your random numbers have?
        // STUB: throw new UnsupportedOperationException("FairShuffle.of");
        if (tracks == null || random == null) {
            throw new IllegalArgumentException("tracks or random numbers are null");
        }
        List<T> order = new ArrayList<>(tracks);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, random.nextInt(i + 1));
        }
        return order;
        // END SOLUTION
    }
}
