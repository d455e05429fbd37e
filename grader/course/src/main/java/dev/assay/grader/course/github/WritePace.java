package dev.assay.grader.course.github;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Keeps writes within GitHub's documented limits: a second apart, which is under 80 a minute, and 500 an hour. */
final class WritePace {
    private static final int MAX_PER_HOUR = 500;
    private static final Duration GAP = Duration.ofSeconds(1);
    private static final Duration WINDOW = Duration.ofHours(1).plus(GAP);

    private final TreeSet<Instant> writes = new TreeSet<>();

    /** How long the next write must wait; zero or negative if it need not. */
    Duration delay(Instant now) {
        writes.removeIf(time -> time.plus(WINDOW).isBefore(now) || time.isAfter(now));
        if (writes.isEmpty()) {
            return Duration.ZERO;
        }
        Duration gap = Duration.between(now, writes.last().plus(GAP));
        Duration window = Duration.between(now, writes.first().plus(WINDOW));
        return writes.size() >= MAX_PER_HOUR && window.compareTo(gap) > 0 ? window : gap;
    }

    void record(Instant time) {
        writes.add(time);
    }

    /** The recent writes, for {@link #restore} in the next run. */
    String saved() {
        return writes.stream().map(time -> Long.toString(time.toEpochMilli())).collect(Collectors.joining(" "));
    }

    void restore(List<String> saved) {
        saved.forEach(millis -> record(Instant.ofEpochMilli(Long.parseLong(millis))));
    }
}
