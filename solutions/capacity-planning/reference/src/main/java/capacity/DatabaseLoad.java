// BEGIN SOLUTION
package capacity;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Engine;
import dev.assay.labs.capacity.Key;

/**
 * What a database must store and do at next year's peak. All reads use any copy.
 *
 * @param writes per second
 * @param reads per second, of those that know the shard key
 * @param readsOfAllShards per second, of those that do not
 * @param hotWrites the share of the writes that the hot key gets
 * @param hotReads the share of {@code reads} that it gets
 */
record DatabaseLoad(
        double gigabytes, double writes, double reads, double readsOfAllShards, double hotWrites, double hotReads) {
    /** A load without a hot key. */
    DatabaseLoad(double gigabytes, double writes, double reads, double readsOfAllShards) {
        this(gigabytes, writes, reads, readsOfAllShards, 0, 0);
    }

    /** Tries each number of copies, until the writes and the data alone need more machines than the best so far. */
    Database cheapest(Engine engine, Key key, boolean synchronous) {
        double writing = writes * (synchronous ? Catalog.SYNCHRONOUS_WRITE_COST : 1) / engine.writesPerSecond();
        double reading = reads / engine.readsPerSecond();
        double asked = readsOfAllShards / engine.readsPerSecond();
        int fewestShards = Math.max(Sizing.machines(gigabytes, engine.gigabytes()), Sizing.machines(writing, 1));
        double bestShards = Double.POSITIVE_INFINITY;
        int bestCopies = 2;
        for (int copies = 2; copies <= Catalog.MAX_COPIES; copies++) {
            if (fewestShards * copies >= bestShards * bestCopies) {
                break;
            }
            int left = 2 * copies / 3;
            double inZone = shards(writing + reading / left, asked / left);
            double onHotShard = writing * hotWrites + reading * hotReads / copies;
            double inHot = shards(writing + reading / copies - onHotShard, onHotShard + asked / copies);
            double shards = Math.max(fewestShards, Math.max(inZone, inHot));
            if (shards * copies < bestShards * bestCopies) {
                bestShards = shards;
                bestCopies = copies;
            }
        }
        return new Database(engine, key, (int) bestShards, bestCopies, synchronous);
    }

    /** Both loads are in machines. The result is infinite if the load that shards cannot divide is too high alone. */
    private static double shards(double divided, double undivided) {
        double room = Catalog.MAX_LOAD - undivided;
        return room > 0 ? Math.ceil(divided / room) : Double.POSITIVE_INFINITY;
    }
}
// END SOLUTION
