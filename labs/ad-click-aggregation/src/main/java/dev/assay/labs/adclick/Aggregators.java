package dev.assay.labs.adclick;

/** Makes aggregators. */
public interface Aggregators {
    /**
     * A new aggregator that has received no records.
     *
     * @param partition at least 0
     * @throws IllegalArgumentException if the configuration is {@code null} or the partition is negative
     */
    ClickAggregator aggregator(AdConfig config, int partition);

    /**
     * An aggregator that resumes from a snapshot. From now on it returns what the original aggregator would have
     * returned. It need not detect that a snapshot comes from another partition.
     *
     * @param snapshot what {@link ClickAggregator#snapshot} of an aggregator with this configuration and partition gave
     * @throws IllegalArgumentException if something is {@code null}, or the snapshot is not of that kind
     */
    ClickAggregator restored(AdConfig config, int partition, Record snapshot);
}
