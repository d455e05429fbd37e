package dev.assay.labs.music.stress;

import dev.assay.exam.Conventions;
import dev.assay.labs.music.CountedPlay;
import dev.assay.labs.music.PlayCounter;
import dev.assay.labs.music.PlayEvent;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The events of one play, written by a listener who knows after which of them the play counts. */
final class Story {
    private final List<PlayEvent> events = new ArrayList<>();
    private final CountedPlay play;
    private int countsAt = -1;
    private int exceedsThresholdAt = -1;
    private int told;

    Story(String id, RandomStream random) {
        this(
                new CountedPlay(id, "user of " + id, "song of " + id),
                Draw.oneOf(random, 1L, 10_000L, 29_999L, 30_001L, 200_000L, 200_000L),
                Draw.oneOf(random, -20, 0, 1, Integer.MAX_VALUE - 100),
                Draw.oneOf(random, -100_000L, 0L, 1_700_000_000_000L),
                random);
    }

    Story(CountedPlay play, long trackMs, int firstSeq, long startMs, RandomStream random) {
        this.play = play;
        String id = play.playId();
        int seq = firstSeq;
        long clock = startMs;
        if (random.chance(200)) {
            events.add(
                    trackMs < 30_000
                            ? new PlayEvent.Ended(id, seq++, clock - 40_000)
                            : new PlayEvent.Resumed(id, seq++, clock - 40_000));
        }
        events.add(new PlayEvent.Started(id, seq, clock, play.userId(), play.songId(), trackMs));
        long missingMs = Math.min(30_000, trackMs);
        boolean isPlaying = true;
        for (int left = random.nextInt(10); left >= 0; left--) {
            if (random.chance(200)) {
                events.add(Draw.from(random, events));
            }
            if (random.chance(100)) {
                events.add(new PlayEvent.Paused(id, seq, clock + 40_000)); // its number is not higher
            }
            if (random.chance(100)) {
                long ignoredMs = clock + Draw.oneOf(random, 0, 40_000);
                events.add(new PlayEvent.Started(id, ++seq, ignoredMs, "another user", "another song", 1));
            }
            long step = Draw.oneOf(random, -5_000L, 0L, 5_000L, 10_000L, missingMs - 1, missingMs);
            long at = clock + step;
            clock = Math.max(clock, at);
            missingMs -= isPlaying ? Math.max(0, step) : 0;
            seq += 1 + random.nextInt(3);
            if (left == 0) {
                events.add(new PlayEvent.Ended(id, seq, at));
            } else if (random.chance(400)) {
                events.add(new PlayEvent.Seeked(id, seq, at, random.nextInt(200_000)));
            } else {
                isPlaying = random.chance(600);
                events.add(isPlaying ? new PlayEvent.Resumed(id, seq, at) : new PlayEvent.Paused(id, seq, at));
            }
            if (countsAt < 0 && missingMs <= 0) {
                countsAt = events.size() - 1;
            }
            if (exceedsThresholdAt < 0 && missingMs < 0) {
                exceedsThresholdAt = events.size() - 1;
            }
        }
        events.add(new PlayEvent.Resumed(id, seq + 1, clock));
        events.add(new PlayEvent.Paused(id, seq + 2, clock + 40_000));
        if (random.chance(300)) {
            repeat();
        }
    }

    /** Has all events come again at the end. */
    void repeat() {
        events.addAll(List.copyOf(events));
    }

    boolean hasNext() {
        return told < events.size();
    }

    /** Gives the next event to a counter, if there is one, and checks the result. */
    void tellNext(PlayCounter counter) {
        if (!hasNext()) {
            return;
        }
        int index = told++;
        Optional<CountedPlay> actual = counter.accept(events.get(index));
        boolean isMissed = index == countsAt && Optional.empty().equals(actual);
        if (isMissed && !Conventions.areEnforced()) {
            countsAt = exceedsThresholdAt; // only E3 charges for the exact threshold
        }
        Optional<CountedPlay> expected = index == countsAt ? Optional.of(play) : Optional.empty();
        if (!expected.equals(actual)) {
            throw Violation.of(
                    "plays",
                    "A play was not reported exactly once, with the first event that shows that it counts.",
                    "accept must return " + expected + ", but returned " + actual + " for the last of these events: "
                            + events.subList(0, told) + ". Events of other plays came in between.");
        }
    }
}
