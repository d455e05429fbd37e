package dev.assay.labs.adclick;

/**
 * Back-of-the-envelope capacity estimates. Arguments are positive.
 *
 * <p>An answer is correct if it is within 1 % of the true value, or if it is that value rounded to one or two
 * significant digits.
 */
public interface Estimates {
    /** The average number of clicks per second. A day has 86,400 seconds. */
    double averageQps(double clicksPerDay);

    /** The clicks per second at a peak of {@code factor} times the average. */
    double peakQps(double clicksPerDay, double factor);

    /** The size of the raw clicks of {@code days} days, in bytes. */
    double rawBytes(double clicksPerDay, double bytesPerClick, double days);

    /**
     * The number of years after which the load has doubled.
     *
     * @param growth the growth per year, 0.3 for 30 %
     */
    double doublingYears(double growth);

    /**
     * The minimum bits per element that a Bloom filter needs for a false-positive rate, with the optimal number of hash
     * functions.
     */
    double bloomBitsPerElement(double fpRate);

    /**
     * The rate of false positives of a full Bloom filter with k = round(bits * ln 2) hash functions, at least one: (1 -
     * e^(-k/bits))^k.
     */
    double bloomFpRate(double bitsPerElement);

    /**
     * The number of minutes per day in which an ad has at least one click, if clicks are distributed uniformly at
     * random over ads and minutes (Poisson).
     */
    double nonEmptyMinutesPerAdPerDay(double clicksPerDay, double ads);

    /**
     * The time that a worker needs to catch up after a restart. It must read the records since its last checkpoint and
     * those that arrived while it was down, and new records keep arriving in the meantime.
     *
     * @param checkpointS how old the checkpoint was, in seconds
     * @param downS how long the worker was down, in seconds
     * @param capacityFactor its reading rate divided by the arrival rate, above 1
     */
    double catchUpSeconds(double checkpointS, double downS, double capacityFactor);
}
