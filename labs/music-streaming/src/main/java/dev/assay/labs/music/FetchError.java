package dev.assay.labs.music;

/** Why a fetch failed. */
public enum FetchError {
    /** No answer came. */
    TIMEOUT,
    /** There is no such segment at this rendition, and there will not be. */
    NOT_FOUND,
    /** The server reported an error. */
    SERVER_ERROR,
    /** The data was damaged in transit. */
    CORRUPT
}
