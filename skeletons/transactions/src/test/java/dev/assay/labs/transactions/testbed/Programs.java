package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Copy;
import dev.assay.labs.transactions.Program.MultiGet;
import dev.assay.labs.transactions.Program.MultiPut;
import dev.assay.labs.transactions.Program.Swap;
import dev.assay.labs.transactions.Program.Transfer;
import dev.assay.labs.transactions.Program.Update;
import dev.assay.labs.transactions.Shards;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keys and programs for tests. */
public final class Programs {
    private Programs() {}

    /**
     * A key of one letter in a shard.
     *
     * @param index 0 to 3; different indexes give different keys
     */
    public static String keyIn(int shard, int index) {
        return Character.toString('a' + Math.floorMod(shard - Shards.of("a"), Shards.COUNT) + index * Shards.COUNT);
    }

    /** Any number of different keys in a shard, each of which is the stem and a number. */
    static Stream<String> keysIn(int shard, String stem) {
        return Stream.iterate(0, suffix -> suffix + 1)
                .map(suffix -> stem + suffix)
                .filter(key -> Shards.of(key) == shard);
    }

    /** Reads the keys. */
    public static Program get(String... keys) {
        return new MultiGet(Set.of(keys));
    }

    /** Writes a value such as {@code red-a} to each key, without reading. */
    public static Program put(String label, String... keys) {
        return new MultiPut(Stream.of(keys).collect(Collectors.toMap(key -> key, key -> label + "-" + key)));
    }

    /** Reads the keys, and writes values to them that depend on all that was read. */
    public static Program update(String label, String... keys) {
        return new Update(label, Set.of(keys), Set.of(keys));
    }

    /**
     * A program of any kind on some of the keys.
     *
     * @param label should be unique in the run, so that every written value is
     */
    public static Program random(RandomStream random, List<String> keys, String label) {
        String one = Draw.from(random, keys);
        String other = Draw.from(random, keys);
        return switch (random.nextInt(12)) {
            case 0 -> new Swap(one, other);
            case 1 -> new Copy(one, other);
            case 2 -> new Transfer(one, other, 1 + random.nextInt(100));
            case 3 -> new MultiPut(Map.of(one, Draw.oneOf(random, "", " ", "null", "0", label + ",=:;|\n")));
            case 4 -> put(label, some(random, keys));
            case 5 -> get(one);
            case 6, 7 -> get(some(random, keys));
            case 8, 9 -> new Update(label, Set.of(some(random, keys)), Set.of(some(random, keys)));
            default -> update(label, some(random, keys));
        };
    }

    private static String[] some(RandomStream random, List<String> keys) {
        return Draw.shuffled(random, keys).stream()
                .limit(1 + random.nextInt(keys.size()))
                .toArray(String[]::new);
    }

    /** A program in a few words, for traces and failure messages. */
    static String describe(Program program) {
        return switch (program) {
            case MultiGet(Set<String> keys) -> "get " + keys;
            case MultiPut(Map<String, String> values) -> "put " + values;
            case Swap(String first, String second) -> "swap " + first + " and " + second;
            case Copy(String from, String to) -> "copy " + from + " to " + to;
            case Transfer(String from, String to, int amount) -> "transfer " + amount + " from " + from + " to " + to;
            case Update(String label, Set<String> reads, Set<String> writes) ->
                "read " + reads + ", write " + label + " to " + writes;
        };
    }
}
