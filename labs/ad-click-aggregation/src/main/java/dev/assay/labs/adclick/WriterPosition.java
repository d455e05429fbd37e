package dev.assay.labs.adclick;

/**
 * A writer's position in the results log.
 *
 * @param next the offset of the first result that is not yet stored
 */
public record WriterPosition(long next) {}
