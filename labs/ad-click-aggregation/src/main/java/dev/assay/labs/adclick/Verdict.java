package dev.assay.labs.adclick;

/** How an aggregator classified one record of the raw log. */
public enum Verdict {
    /** The click was counted. */
    COUNTED,
    /** Its impression was already counted. */
    DUPLICATE,
    /** Its window is closed. */
    LATE,
    /** It is invalid, and changes nothing. */
    REJECTED,
    /** It was a heartbeat, not a click. */
    HEARTBEAT
}
