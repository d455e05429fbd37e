package dev.assay.labs.adclick;

/** An output of an aggregator: see {@link ClickAggregator#accept}. */
public sealed interface Result permits Row, Progress {
    /** The partition that it belongs to. */
    int partition();
}
