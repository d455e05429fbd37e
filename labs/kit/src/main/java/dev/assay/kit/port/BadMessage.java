package dev.assay.kit.port;

/** Thrown for input from outside that is forged, damaged, replayed, or not a message at all. */
public final class BadMessage extends Exception {
    private static final long serialVersionUID = 1;

    /**
     * A message that is refused.
     *
     * @param why what is wrong with it
     */
    public BadMessage(String why) {
        super(why, null, false, false);
    }
}
