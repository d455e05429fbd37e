package dev.assay.labs.primarybackup;

/**
 * Tells the view service that a server is alive, and asks for the current {@link View}.
 *
 * @param viewNumber 0, or the number of a view that the server has learned of. A primary acknowledges its view by
 *     sending that view's number. The number in any other ping has no meaning.
 */
public record Ping(long viewNumber) {}
