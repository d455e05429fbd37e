package dev.assay.kit.port;

/** The result of {@link KeyValues#put}. */
public enum PutResult {
    /** This call has written the value, once. */
    DONE,
    /** This call has not written the value and never will: the key has a different version. */
    REFUSED,
    /**
     * The key has a different version now, and this call may have been the one that wrote it: an earlier attempt got no
     * answer, and a later one was refused.
     */
    MAYBE
}
