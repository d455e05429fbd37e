package music;

import dev.assay.kit.RandomSource;
import dev.assay.labs.music.Shuffle;
import java.util.List;

/** Puts tracks into a random order. */
final class FairShuffle implements Shuffle {
    @Override
    public <T> List<T> of(List<T> tracks, RandomSource random) {
        // TODO All n! orders must be equally likely. How many outcomes do your random numbers have?
        throw new UnsupportedOperationException("FairShuffle.of");
    }
}
