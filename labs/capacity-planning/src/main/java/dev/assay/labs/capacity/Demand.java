package dev.assay.labs.capacity;

/** What every workload says about how its demand changes. */
public interface Demand {
    /** How many times higher than the day's average the rate of all requests is during the peak. */
    double peakFactor();

    /** The factor by which all requests and the users' stored data grow in a year. Nothing else grows. */
    double growthFactor();
}
