package dev.assay.labs.primarybackup;

/** Asks the view service for the current {@link View}. Unlike a {@link Ping}, it does not count as a sign of life. */
public record GetView() {}
