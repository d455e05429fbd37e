package dev.assay.labs.adclick.testbed;

import dev.assay.exam.Unwritten;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Aggregators;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.Heartbeat;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.Verdict;
import java.util.List;

/**
 * Replaces an unwritten aggregator in the tests of a worker. It has no windows and finds no duplicates. Each click
 * produces a row with the number of records so far, so a record that a worker skips or repeats changes the results.
 */
public final class RunningTotals implements Aggregators {
    private record State(long lastOffset, long records) {}

    RunningTotals() {}

    /** The given aggregators, unless their {@code accept} is unwritten. */
    public static Aggregators unlessWritten(Aggregators own) {
        LogEntry<LogEvent> first = new LogEntry<>(0, 0, null, new Heartbeat(0), 0);
        return Unwritten.stops(
                        () -> own.aggregator(AdConfig.standard(List.of()), 0).accept(first))
                ? new RunningTotals()
                : own;
    }

    @Override
    public ClickAggregator aggregator(AdConfig config, int partition) {
        return restored(config, partition, new State(-1, 0));
    }

    @Override
    public ClickAggregator restored(AdConfig config, int partition, Record snapshot) {
        if (!(snapshot instanceof State start)) {
            throw new IllegalArgumentException("restored() needs a record that snapshot() has returned");
        }
        return new RunningTotal(config, partition, start);
    }

    private static final class RunningTotal implements ClickAggregator {
        private final AdConfig config;
        private final int partition;
        private State state;

        RunningTotal(AdConfig config, int partition, State start) {
            this.config = config;
            this.partition = partition;
            state = start;
        }

        @Override
        public Effect accept(LogEntry<LogEvent> entry) {
            if (entry == null || entry.partition() != partition || entry.offset() <= state.lastOffset()) {
                throw new IllegalArgumentException("expected a record of partition %d after offset %d, but got %s"
                        .formatted(partition, state.lastOffset(), entry));
            }
            state = new State(entry.offset(), state.records() + 1);
            RowKey key = new RowKey("total", entry.offset() * config.windowMs(), 0);
            return entry.value() instanceof Click
                    ? new Effect(Verdict.COUNTED, List.of(new Row(partition, key, Tier.FAST, state.records())))
                    : new Effect(Verdict.HEARTBEAT, List.of());
        }

        @Override
        public Record snapshot() {
            return state;
        }

        @Override
        public long watermarkMs() {
            return Long.MIN_VALUE;
        }
    }
}
