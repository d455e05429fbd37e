package chat;

import dev.assay.labs.chat.Estimates;

/** Answers to the capacity questions. */
final class Capacity implements Estimates {
    @Override
    public double averageMessagesPerSecond() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the average number of messages per second. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.averageMessagesPerSecond");
        return 15e9 / 86_400;
        // END SOLUTION
    }

    @Override
    public double peakMessagesPerSecond() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of messages per second at the peak. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.peakMessagesPerSecond");
        return 3 * averageMessagesPerSecond();
        // END SOLUTION
    }

    @Override
    public double terabytesPerDay() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the terabytes that one day's messages take. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.terabytesPerDay");
        return 15e9 * 50_000 / 1e12;
        // END SOLUTION
    }

    @Override
    public double petabytesPerMonth() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the petabytes that 30 days' messages take. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.petabytesPerMonth");
        return 30 * terabytesPerDay() / 1_000;
        // END SOLUTION
    }

    @Override
    public double connectionServers() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of servers that hold all connections. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.connectionServers");
        return 50e6 / 50_000;
        // END SOLUTION
    }

    @Override
    public double heartbeatsPerSecond() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of heartbeats per second. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.heartbeatsPerSecond");
        return 50e6 / 30;
        // END SOLUTION
    }

    @Override
    public double inboxRowsPerMessage() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the rows written per message with one inbox per device. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.inboxRowsPerMessage");
        return 100 * 5;
        // END SOLUTION
    }

    @Override
    public double inboxTransactionsPerMessage() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the number of transactions that write those inbox rows. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.inboxTransactionsPerMessage");
        return inboxRowsPerMessage() / 100;
        // END SOLUTION
    }

    @Override
    public double cursorRowsPerMessage() {
        // BEGIN SOLUTION
        // STUB: // TODO Return the rows written per message with one cursor per device. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.cursorRowsPerMessage");
        return 1;
        // END SOLUTION
    }

    @Override
    public double encryptionsPerMessage() {
        // BEGIN SOLUTION
        // STUB: // TODO Return how often the sending device encrypts one group message. Estimates has the figures.
        // STUB: throw new UnsupportedOperationException("Capacity.encryptionsPerMessage");
        return 100 * 3 - 1;
        // END SOLUTION
    }
}
