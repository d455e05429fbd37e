package dev.assay.labs.adclick;

/**
 * A partition's watermark: all {@link Tier#FINAL} rows of windows with
 * {@code end + allowedLatenessMs <= watermarkMs} have been emitted before this result.
 */
public record Progress(int partition, long watermarkMs) implements Result {}
