package dev.assay.labs.adclick.stress;

import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.Filter;
import dev.assay.labs.adclick.Heartbeat;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Random settings and raw logs. Times lie on a coarse grid, give or take a millisecond, so that they hit edges. */
final class RandomLog {
    private static final List<Filter> FILTERS = List.of(
            new Filter(7, "DE", null, null), new Filter(2, null, "u-1", null), new Filter(10, "DE", null, "ip-1"));

    final AdConfig config;
    private final long unit;
    private final long start;

    RandomLog(RandomStream random) {
        unit = Draw.oneOf(random, 1L, 10L, 15_000L);
        start = Draw.oneOf(random, 0L, 1_800_000_000_000L);
        int window = 1 + random.nextInt(6);
        int lateness = random.nextInt(8);
        config = new AdConfig(
                window * unit,
                random.nextInt(5) * unit,
                lateness * unit,
                random.nextInt(30) * unit,
                (window + lateness + Draw.scaled(random, 0, 60)) * unit,
                FILTERS.subList(0, random.nextInt(4)));
    }

    /** A log with consecutive offsets. Its last record is a heartbeat that closes every window. */
    List<LogEntry<LogEvent>> entries(RandomStream random, int partition, int records) {
        List<LogEntry<LogEvent>> log = new ArrayList<>();
        List<Click> clicks = new ArrayList<>();
        long now = start;
        while (log.size() < records) {
            now += unit * (random.chance(20) ? random.nextInt(40) : random.chance(300) ? 1 : 0);
            long time = now - unit * Draw.scaled(random, 0, 12) + Draw.oneOf(random, -1, 0, 0, 1);
            int kind = random.nextInt(100);
            if (kind < 3) {
                time = now + config.maxFutureSkewMs() + Draw.oneOf(random, 0L, 1L, 1L, 1L, 900 * unit);
            } else if (kind < 5) {
                time = -random.nextInt(2);
            }
            log.add(new LogEntry<>(partition, log.size(), null, event(random, time, clicks), now));
        }
        long end = now + 200 * unit;
        log.add(new LogEntry<>(partition, records, null, new Heartbeat(end), end));
        return log;
    }

    private static LogEvent event(RandomStream random, long time, List<Click> earlier) {
        int kind = random.nextInt(100);
        if (kind < 10) {
            return new Heartbeat(time);
        }
        if (kind < 14) {
            String blank = Draw.oneOf(random, null, "", " ");
            return random.chance(500)
                    ? click(random, blank, "ad-1", time)
                    : click(random, "imp-" + earlier.size(), blank, time);
        }
        if (kind < 45 && !earlier.isEmpty()) {
            Click old = earlier.get(earlier.size() - Draw.scaled(random, 1, earlier.size()));
            return click(random, old.impressionId(), old.adId(), random.chance(200) ? old.clickTimeMs() : time);
        }
        earlier.add(click(random, "imp-" + earlier.size(), Draw.oneOf(random, "ad-1", "ad-10", "ad/2"), time));
        return earlier.getLast();
    }

    static Click click(RandomStream random, String impression, String ad, long time) {
        return new Click(
                impression,
                0,
                ad,
                time,
                Draw.oneOf(random, null, "u-1", "u-2"),
                Draw.oneOf(random, null, "ip-1"),
                Draw.oneOf(random, null, "DE", "FR"));
    }

    /** An id, followed by valid ids that collide with it or each other if they are normalized, hashed, split or cut. */
    static List<String> similar(String id) {
        return Stream.concat(
                        Stream.of(id, id + "x".repeat(70) + 1, id + "x".repeat(70) + 2),
                        Draw.confusables(id, "/:|,").stream())
                .filter(one -> !one.isBlank())
                .toList();
    }

    /** The same log with similar ids, gaps between the offsets, and a few impressions that appear under two ads. */
    static List<LogEntry<LogEvent>> withSimilarIds(RandomStream random, List<LogEntry<LogEvent>> log) {
        List<String> ads = similar("ad");
        List<String> suffixes = similar("imp");
        Map<String, String> renamed = new HashMap<>();
        List<LogEntry<LogEvent>> changed = new ArrayList<>();
        for (LogEntry<LogEvent> entry : log) {
            LogEvent event = entry.value();
            if (event instanceof Click click
                    && Stream.of(click.impressionId(), click.adId()).allMatch(id -> id != null && !id.isBlank())) {
                renamed.putIfAbsent(
                        click.impressionId(),
                        renamed.size() / suffixes.size() + suffixes.get(renamed.size() % suffixes.size()));
                event = click(
                        random,
                        renamed.get(click.impressionId()),
                        random.chance(500) ? "ad" : Draw.from(random, ads),
                        click.timeMs());
            }
            changed.add(new LogEntry<>(entry.partition(), 3 * entry.offset(), null, event, entry.timestamp()));
        }
        return changed;
    }
}
