package dev.assay.labs.adclick;

/** A record of the raw log. */
public sealed interface LogEvent permits Click, Heartbeat {
    /** The event time, by the sender's clock. */
    long timeMs();
}
