package dev.assay.grader.explore;

/** What a player asks for cannot be done. The message says why, and is meant for them. */
public final class PlayRefused extends Exception {
    private static final long serialVersionUID = 1;

    PlayRefused(String message) {
        super(message);
    }
}
