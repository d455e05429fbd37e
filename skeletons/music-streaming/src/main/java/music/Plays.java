package music;

import dev.assay.labs.music.CountedPlay;
import dev.assay.labs.music.PlayCounter;
import dev.assay.labs.music.PlayEvent;
import java.util.Optional;

/** Decides which plays count. */
final class Plays implements PlayCounter {
    private static final long COUNTS_AFTER_MS = 30_000;

    @Override
    public Optional<CountedPlay> accept(PlayEvent event) {
        if (event == null
                || event.playId() == null
                || event instanceof PlayEvent.Started started && started.trackMs() < 1) {
            throw new IllegalArgumentException("no event: " + event);
        }
        // TODO For each play, ignore repeated events and add up the time during which the track was playing.
        // Return the play once, when that time reaches COUNTS_AFTER_MS or the length of the track.
        throw new UnsupportedOperationException("Plays.accept");
    }
}
