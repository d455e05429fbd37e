package capacity;

import dev.assay.labs.capacity.*;

/** The arithmetic that every case needs. */
final class Sizing {
    private static final double SECONDS_PER_DAY = 86_400;

    private Sizing() {}

    /** The rate per second during next year's peak, for something that happens {@code perDay} times a day today. */
    static double perSecondAtPeak(double perDay, Demand demand) {
        return perDay / SECONDS_PER_DAY * demand.peakFactor() * demand.growthFactor();
    }

    /** The fewest machines, at least 1, that carry a load without using more than 80 % of their capacity. */
    static int machines(double load, double capacityOfOne) {
        return Math.max(1, (int) Math.ceil(load / (capacityOfOne * Catalog.MAX_LOAD)));
    }

    /** The fewest machines of which a lost zone leaves {@code needed}. */
    static int withSpareZone(int needed) {
        return (int) Math.ceil(needed * 1.5);
    }

    /** The machines that a lost zone leaves. */
    static int survivors(int machines) {
        return machines - Math.ceilDiv(machines, 3);
    }

    /** The servers for this many requests per second, of all operations together. */
    static int servers(double requestsPerSecond) {
        return withSpareZone(machines(requestsPerSecond, Catalog.SERVER_REQUESTS_PER_SECOND));
    }

    /**
     * The fewest machines for a load, measured in machines, of which one machine gets {@code undivided} in full.
     * Returns infinity if no number is enough.
     */
    static double spread(double undivided, double divided) {
        if (undivided >= Catalog.MAX_LOAD) {
            return Double.POSITIVE_INFINITY;
        }
        return Math.max(1, Math.ceil(divided / (Catalog.MAX_LOAD - undivided)));
    }

    /**
     * The reads or writes that reach a database.
     *
     * @param perSecond the rate at next year's peak
     * @param everyShardShare the share that loads every shard: 1 if the requests do not know the key, and otherwise 0
     * @param hotShare the share that loads one shard while a key is hot
     */
    record Traffic(double perSecond, double everyShardShare, double hotShare) {
        static Traffic even(double perSecond) {
            return new Traffic(perSecond, 0, 0);
        }

        static Traffic hot(double perSecond, double share) {
            return new Traffic(perSecond, 0, share);
        }

        static Traffic everyShard(double perSecond) {
            return new Traffic(perSecond, 1, 1);
        }
    }

    /** The cheapest database that survives a lost zone and a hot key, or null if there is none. Reads use any copy. */
    static Database database(
            Engine engine, Key key, boolean synchronous, double gigabytes, Traffic writes, Traffic reads) {
        double writeCost = synchronous ? Catalog.SYNCHRONOUS_WRITE_COST : 1;
        double writeLoad = writes.perSecond() * writeCost / engine.writesPerSecond();
        double readLoad = reads.perSecond() / engine.readsPerSecond();
        int forDisk = machines(gigabytes, engine.gigabytes());
        Database best = null;
        for (int copies = 2; copies <= Catalog.MAX_COPIES; copies++) {
            double forZone =
                    shards(writeLoad, writes.everyShardShare(), readLoad / survivors(copies), reads.everyShardShare());
            double forHotKey = shards(writeLoad, writes.hotShare(), readLoad / copies, reads.hotShare());
            double shards = Math.max(forDisk, Math.max(forZone, forHotKey));
            if (Double.isFinite(shards)) {
                best = cheaper(best, new Database(engine, key, (int) shards, copies, synchronous));
            }
        }
        return best;
    }

    private static double shards(double writeLoad, double writeShare, double readLoad, double readShare) {
        double undivided = writeLoad * writeShare + readLoad * readShare;
        return spread(undivided, writeLoad + readLoad - undivided);
    }

    /** The plan or part with the lower price. Null stands for a candidate that cannot work. */
    static <P extends Priced> P cheaper(P one, P other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.dollarsPerMonth() <= other.dollarsPerMonth() ? one : other;
    }
}
