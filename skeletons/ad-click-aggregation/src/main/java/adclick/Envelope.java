package adclick;

import dev.assay.labs.adclick.Estimates;

/** Back-of-the-envelope estimates. */
final class Envelope implements Estimates {
    private static final double SECONDS_A_DAY = 86_400;
    private static final double MINUTES_A_DAY = 1_440;

    @Override
    public double averageQps(double clicksPerDay) {
        // TODO Return the average number of clicks per second.
        throw new UnsupportedOperationException("Envelope.averageQps");
    }

    @Override
    public double peakQps(double clicksPerDay, double factor) {
        // TODO Return the clicks per second at a peak of factor times the average.
        throw new UnsupportedOperationException("Envelope.peakQps");
    }

    @Override
    public double rawBytes(double clicksPerDay, double bytesPerClick, double days) {
        // TODO Return the total size of the clicks of that many days.
        throw new UnsupportedOperationException("Envelope.rawBytes");
    }

    @Override
    public double doublingYears(double growth) {
        // TODO Return the number of years after which compound growth has doubled the load.
        throw new UnsupportedOperationException("Envelope.doublingYears");
    }

    @Override
    public double bloomBitsPerElement(double fpRate) {
        // TODO Return the bits per element that an optimal Bloom filter needs for this false-positive rate.
        throw new UnsupportedOperationException("Envelope.bloomBitsPerElement");
    }

    @Override
    public double bloomFpRate(double bitsPerElement) {
        // TODO Return the false-positive rate, using the formula in Estimates.bloomFpRate.
        throw new UnsupportedOperationException("Envelope.bloomFpRate");
    }

    @Override
    public double nonEmptyMinutesPerAdPerDay(double clicksPerDay, double ads) {
        // TODO Return the expected number of minutes per day in which one ad gets a click. How likely is a
        // minute to get none?
        throw new UnsupportedOperationException("Envelope.nonEmptyMinutesPerAdPerDay");
    }

    @Override
    public double catchUpSeconds(double checkpointS, double downS, double capacityFactor) {
        // TODO Return the time that the worker needs to clear its backlog while new records keep arriving.
        throw new UnsupportedOperationException("Envelope.catchUpSeconds");
    }
}
