package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * The messages of a chat service. Each stored message takes 200 bytes. Both operations know either shard key.
 *
 * <ul>
 *   <li>{@code send} stores a message, without a transaction. It cannot wait in a queue.
 *   <li>{@code sync} fetches the new messages of one device. It may be 5 s old, and has no popular entries.
 * </ul>
 *
 * <p>With the shard key {@link Key#DEVICE}, each device has an inbox. A message is written to, and stored in, the inbox
 * of every device that gets it. A sync is one read.
 *
 * <p>With {@link Key#CONVERSATION}, each conversation has a shared log. A message is written and stored once. A sync is
 * one read for each of the device's conversations.
 *
 * <p>For the servers, a send or a sync is one request. The only disturbance is a lost zone.
 */
public final class Chat {
    private Chat() {}

    /**
     * Today's demand.
     *
     * @param messagesPerDay from 3,000,000,000 to 30,000,000,000
     * @param devicesPerMessage from 3 to 20
     * @param syncsPerDay from 300,000,000 to 3,000,000,000
     * @param conversationsPerDevice from 5 to 100
     * @param retentionDays how long messages are stored, from 7 to 180
     * @param maxReadsPerSync how many reads one sync may wait for: 100, or 1 in a strict workload
     * @param peakFactor from 2 to 4
     * @param growthFactor from 1.1 to 1.6
     */
    public record Workload(
            double messagesPerDay,
            double devicesPerMessage,
            double syncsPerDay,
            double conversationsPerDevice,
            double retentionDays,
            double maxReadsPerSync,
            double peakFactor,
            double growthFactor)
            implements Demand {}

    /**
     * A deployment.
     *
     * @param servers at least 1
     * @param database sharded by {@link Key#DEVICE} or {@link Key#CONVERSATION}
     * @param send the route of the operation {@code send}
     * @param sync the route of the operation {@code sync}
     */
    public record Plan(int servers, Database database, Route send, Route sync) implements Priced {
        public Plan {
            Objects.requireNonNull(database, "database");
            Objects.requireNonNull(send, "send");
            Objects.requireNonNull(sync, "sync");
        }

        @Override
        public double dollarsPerMonth() {
            return Catalog.SERVER_DOLLARS * servers
                    + database.dollarsPerMonth()
                    + send.dollarsPerMonth()
                    + sync.dollarsPerMonth();
        }
    }
}
