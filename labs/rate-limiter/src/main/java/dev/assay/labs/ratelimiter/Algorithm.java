package dev.assay.labs.ratelimiter;

/** Which algorithm a rule asks for. */
public enum Algorithm {
    /** Permits are counted in windows [i*W, (i+1)*W). */
    FIXED_WINDOW,
    /** Permits are counted in the interval (t - W, t], so an entry that is exactly W ms old no longer counts. */
    SLIDING_LOG
}
