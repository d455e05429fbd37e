package adclick;

import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.Filter;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.Verdict;

/** Counts the clicks of one partition in windows of event time. */
final class WindowAggregator implements ClickAggregator {
    private final AdConfig config;
    private final int partition;
    private long lastOffset = -1;
    // TODO Add fields for the largest event time, the remembered impressions and the open windows.

    // TODO Add a component to this snapshot record for each field that you add.
    record State(long lastOffset) {}

    WindowAggregator(AdConfig config, int partition) {
        if (config == null || partition < 0) {
            throw new IllegalArgumentException("an aggregator of the partition " + partition + " with " + config);
        }
        this.config = config;
        this.partition = partition;
    }

    WindowAggregator(AdConfig config, int partition, Record snapshot) {
        this(config, partition);
        if (!(snapshot instanceof State state)) {
            throw new IllegalArgumentException("not a snapshot of this aggregator: " + snapshot);
        }
        lastOffset = state.lastOffset();
        // TODO Copy the other components of the state into your fields.
        throw new UnsupportedOperationException("WindowAggregator.new");
    }

    @Override
    public Effect accept(LogEntry<LogEvent> entry) {
        if (entry == null || entry.partition() != partition || entry.offset() <= lastOffset) {
            throw new IllegalArgumentException(
                    "after the offset " + lastOffset + " of the partition " + partition + " comes " + entry);
        }
        lastOffset = entry.offset();
        // TODO Reject the record if it is invalid. Otherwise advance the watermark, forget expired
        // impressions, decide the verdict, count the click, and return the results that are now due.
        throw new UnsupportedOperationException("WindowAggregator.accept");
    }

    @Override
    public Record snapshot() {
        // TODO Return a State with lastOffset and copies of your other fields.
        throw new UnsupportedOperationException("WindowAggregator.snapshot");
    }

    @Override
    public long watermarkMs() {
        // TODO Return the largest event time minus config.outOfOrderMs(), or Long.MIN_VALUE if there is none.
        throw new UnsupportedOperationException("WindowAggregator.watermarkMs");
    }
}
