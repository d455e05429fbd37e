package dev.assay.labs.adclick;

/**
 * A source without clicks says that it is alive.
 *
 * @param timeMs the event time that the source has reached
 */
public record Heartbeat(long timeMs) implements LogEvent {}
