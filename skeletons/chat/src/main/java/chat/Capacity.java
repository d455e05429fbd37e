package chat;

import dev.assay.labs.chat.Estimates;

/** Answers to the capacity questions. */
final class Capacity implements Estimates {
    @Override
    public double averageMessagesPerSecond() {
        // TODO Return the average number of messages per second. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.averageMessagesPerSecond");
    }

    @Override
    public double peakMessagesPerSecond() {
        // TODO Return the number of messages per second at the peak. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.peakMessagesPerSecond");
    }

    @Override
    public double terabytesPerDay() {
        // TODO Return the terabytes that one day's messages take. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.terabytesPerDay");
    }

    @Override
    public double petabytesPerMonth() {
        // TODO Return the petabytes that 30 days' messages take. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.petabytesPerMonth");
    }

    @Override
    public double connectionServers() {
        // TODO Return the number of servers that hold all connections. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.connectionServers");
    }

    @Override
    public double heartbeatsPerSecond() {
        // TODO Return the number of heartbeats per second. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.heartbeatsPerSecond");
    }

    @Override
    public double inboxRowsPerMessage() {
        // TODO Return the rows written per message with one inbox per device. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.inboxRowsPerMessage");
    }

    @Override
    public double inboxTransactionsPerMessage() {
        // TODO Return the number of transactions that write those inbox rows. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.inboxTransactionsPerMessage");
    }

    @Override
    public double cursorRowsPerMessage() {
        // TODO Return the rows written per message with one cursor per device. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.cursorRowsPerMessage");
    }

    @Override
    public double encryptionsPerMessage() {
        // TODO Return how often the sending device encrypts one group message. Estimates has the figures.
        throw new UnsupportedOperationException("Capacity.encryptionsPerMessage");
    }
}
