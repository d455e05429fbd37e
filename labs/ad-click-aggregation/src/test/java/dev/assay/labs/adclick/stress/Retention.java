package dev.assay.labs.adclick.stress;

import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Aggregators;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.labs.adclick.testbed.StateSize;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Trims a partition's log behind the newest checkpoint, and requires that checkpoints never go back. Their format is
 * the solution's own, so the aggregators that workers get mark each snapshot with its offset.
 */
final class Retention implements Aggregators {
    private record Marked(long next, Record state) {}

    private final Aggregators aggregators;
    private final Map<String, TreeMap<Long, Long>> offsetsByKeyAndVersion = new HashMap<>();
    private long begin;

    Retention(Aggregators aggregators) {
        this.aggregators = aggregators;
    }

    /** The first offset that the log still has. */
    long begin() {
        return begin;
    }

    @Override
    public ClickAggregator aggregator(AdConfig config, int partition) {
        return marking(aggregators.aggregator(config, partition), 0);
    }

    @Override
    public ClickAggregator restored(AdConfig config, int partition, Record snapshot) {
        if (!(snapshot instanceof Marked marked)) {
            throw Violation.of("snapshot", "A worker passed restored() something that snapshot() had not returned.");
        }
        return marking(aggregators.restored(config, partition, marked.state()), marked.next());
    }

    private static ClickAggregator marking(ClickAggregator aggregator, long start) {
        return new ClickAggregator() {
            private long next = start;

            @Override
            public Effect accept(LogEntry<LogEvent> entry) {
                Effect effect = aggregator.accept(entry);
                next = entry.offset() + 1;
                return effect;
            }

            @Override
            public Record snapshot() {
                return new Marked(next, aggregator.snapshot());
            }

            @Override
            public long watermarkMs() {
                return aggregator.watermarkMs();
            }
        };
    }

    /** Takes note of a checkpoint that a worker has saved or loaded, unless its offset is ambiguous. */
    void seen(Site site, int partition, String key, Versioned<? extends Record> checkpoint) {
        List<Marked> snapshots = StateSize.components(checkpoint.value()).stream()
                .filter(Marked.class::isInstance)
                .map(Marked.class::cast)
                .toList();
        if (snapshots.size() != 1) {
            return;
        }
        TreeMap<Long, Long> offsets = offsetsByKeyAndVersion.computeIfAbsent(key, _ -> new TreeMap<>());
        offsets.put(checkpoint.version(), snapshots.getFirst().next());
        long newest = 0;
        for (long offset : offsets.values()) {
            if (offset < newest) {
                site.wrong(
                        Violation.of(
                                        "checkpoints",
                                        "A checkpoint was replaced by one with a smaller offset.",
                                        "The checkpoint " + key + " went back from the offset " + newest + " to "
                                                + offset + ".")
                                .withHint(
                                        "Whenever you adopt the version of a stored checkpoint, compare its offset with yours."));
            }
            newest = offset;
        }
        if (offsetsByKeyAndVersion.size() == 1) {
            begin = Math.max(begin, Math.min(newest, site.results().position(site.resultTopic(), partition)));
            site.clicks().forget(site.clickTopic(), partition, begin);
        }
    }
}
