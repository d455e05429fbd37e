package dev.assay.kit.port;

/** This machine's clock, and a sleep. Machines' clocks may differ from each other and from those of stores. */
public interface Time {
    /**
     * Milliseconds on this machine's clock. This is not a port call: it takes no time, and nothing else runs meanwhile.
     */
    long now();

    /**
     * Lets time pass; other requests run meanwhile.
     *
     * @param millis how long, at least 0
     * @throws IllegalArgumentException if it is negative
     */
    void sleep(long millis);
}
