package dev.assay.labs.transactions;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a transaction does. A solution need not distinguish the kinds of program: the methods of {@link Transaction} work
 * for all of them.
 */
public sealed interface Program {
    /** The keys that it reads. */
    Set<String> reads();

    /** The keys that it writes. */
    Set<String> writes();

    /** See {@link Transaction#run}. */
    Map<String, String> run(Map<String, String> read);

    /** Reads keys, and writes nothing. */
    record MultiGet(Set<String> reads) implements Program {
        /** Copies the set. */
        public MultiGet {
            reads = sorted(reads);
        }

        @Override
        public Set<String> writes() {
            return Set.of();
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            return Map.of();
        }
    }

    /** Writes values, and reads nothing. */
    record MultiPut(Map<String, String> values) implements Program {
        /** Copies the map. */
        public MultiPut {
            values = Collections.unmodifiableMap(new TreeMap<>(values));
        }

        @Override
        public Set<String> reads() {
            return Set.of();
        }

        @Override
        public Set<String> writes() {
            return values.keySet();
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            return values;
        }
    }

    /** Exchanges the values of two keys, which may be the same key. */
    record Swap(String first, String second) implements Program {
        @Override
        public Set<String> reads() {
            return Collections.unmodifiableSet(new TreeSet<>(List.of(first, second)));
        }

        @Override
        public Set<String> writes() {
            return reads();
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            Map<String, String> values = new TreeMap<>();
            values.put(first, read.get(second));
            values.put(second, read.get(first));
            return values;
        }
    }

    /** Copies the value of one key to another. */
    record Copy(String from, String to) implements Program {
        @Override
        public Set<String> reads() {
            return Set.of(from);
        }

        @Override
        public Set<String> writes() {
            return Set.of(to);
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            return Map.of(to, read.get(from));
        }
    }

    /**
     * Subtracts an amount from one balance and adds it to another. A balance may become negative. A value that is not a
     * decimal number of at most 18 digits counts as 0.
     */
    record Transfer(String from, String to, int amount) implements Program {
        @Override
        public Set<String> reads() {
            return Collections.unmodifiableSet(new TreeSet<>(List.of(from, to)));
        }

        @Override
        public Set<String> writes() {
            return reads();
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            Map<String, String> values = new TreeMap<>();
            values.put(from, Long.toString(balance(read.get(from)) - amount));
            values.put(to, Long.toString(balance(values.getOrDefault(to, read.get(to))) + amount));
            return values;
        }

        private static long balance(String value) {
            return value.matches("-?[0-9]{1,18}") ? Long.parseLong(value) : 0;
        }
    }

    /**
     * Writes values such as {@code red:3fa2}: the label, and a checksum of the key and of everything that was read. The
     * tests use it because a wrong read or a repeated write changes the result.
     */
    record Update(String label, Set<String> reads, Set<String> writes) implements Program {
        /** Copies the sets. */
        public Update {
            reads = sorted(reads);
            writes = sorted(writes);
        }

        @Override
        public Map<String, String> run(Map<String, String> read) {
            int checksum = 1;
            for (String key : reads) {
                checksum = 31 * checksum + read.get(key).hashCode();
            }
            Map<String, String> values = new TreeMap<>();
            for (String key : writes) {
                values.put(key, label + ":" + Integer.toHexString((31 * checksum + key.hashCode()) & 0xffff));
            }
            return values;
        }
    }

    private static Set<String> sorted(Set<String> keys) {
        return Collections.unmodifiableSet(new TreeSet<>(keys));
    }
}
