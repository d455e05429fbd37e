package dev.assay.labs.music;

/** Where an answer came from. */
public enum CacheStatus {
    /** A fresh entry. */
    HIT,
    /** This request asked the origin. */
    MISS,
    /** Another request was already asking the origin, and this is the result of that fetch. */
    COALESCED,
    /** The origin is failing, and this is an earlier answer from it. */
    STALE,
    /** Neither the cache nor the origin was asked. */
    NONE
}
