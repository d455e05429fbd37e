package payment;

import dev.assay.labs.payment.Estimates;

/** Answers to the capacity questions. */
final class Sizes implements Estimates {
    @Override
    public double paymentsPerSecond() {
        // TODO Return the average number of payments per second. The Javadoc of Estimates has the figures.
        throw new UnsupportedOperationException("Sizes.paymentsPerSecond");
    }

    @Override
    public double callsInFlightAtPeak() {
        // TODO Return the number of provider calls in flight at the peak. The Javadoc of Estimates has the
        // figures.
        throw new UnsupportedOperationException("Sizes.callsInFlightAtPeak");
    }

    @Override
    public double journalGigabytesPerYear() {
        // TODO Return the journal's growth in gigabytes per year. The Javadoc of Estimates has the figures.
        throw new UnsupportedOperationException("Sizes.journalGigabytesPerYear");
    }

    @Override
    public double secondsBeforeGivingUp() {
        // TODO Return the sum of the waits between the attempts of one order, in seconds. The Javadoc of
        // Estimates has the figures.
        throw new UnsupportedOperationException("Sizes.secondsBeforeGivingUp");
    }
}
