package dev.assay.labs.chat;

/** What a message is about. */
public enum Kind {
    /** A user wrote it. */
    TEXT,
    /** A user was added. */
    JOINED,
    /** A user was removed. */
    LEFT
}
