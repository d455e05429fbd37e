package music;

import dev.assay.kit.RandomSource;
import dev.assay.labs.music.Shuffle;
import java.util.List;

/** Puts tracks into a random order. */
final class FairShuffle implements Shuffle {
    @Override
    public <T> List<T> of(List<T> tracks, RandomSource random) {
        if (tracks == null || random == null) {
            throw new IllegalArgumentException("tracks or random numbers are null");
        }
        // TODO Copy the list, and shuffle the copy with random.nextInt so that all n! orders are equally
        // likely.
        throw new UnsupportedOperationException("FairShuffle.of");
    }
}
