package dev.assay.labs.transactions;

import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A client's request to run a program atomically. Its keys are known in advance. Keys, values and the names of clients
 * can be any strings.
 *
 * @param client the client's name
 * @param number at least 1, and greater than the number of the client's previous transaction, though not always by one.
 *     A retry has the same number and the same program.
 * @param program what the transaction does
 */
public record Transaction(String client, long number, Program program) {
    /** @throws IllegalArgumentException if the number is less than 1, or the program uses no key */
    public Transaction {
        if (number < 1 || (program.reads().isEmpty() && program.writes().isEmpty())) {
            throw new IllegalArgumentException("a transaction needs a number of at least 1, and at least one key");
        }
    }

    /** The keys that it reads; may be empty. Like all sets here, the result is unmodifiable. */
    public SortedSet<String> reads() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(program.reads()));
    }

    /** The keys that it writes; may be empty. A key can be both read and written. */
    public SortedSet<String> writes() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(program.writes()));
    }

    /** The keys that it reads or writes; never empty. */
    public SortedSet<String> keys() {
        SortedSet<String> keys = new TreeSet<>(program.reads());
        keys.addAll(program.writes());
        return Collections.unmodifiableSortedSet(keys);
    }

    /** The shards of its keys; never empty. */
    public SortedSet<Integer> shards() {
        SortedSet<Integer> shards = new TreeSet<>();
        keys().forEach(key -> shards.add(Shards.of(key)));
        return Collections.unmodifiableSortedSet(shards);
    }

    /**
     * Computes the values to write. This is a pure function, so you may call it anywhere and any number of times.
     *
     * @param read a value for each key in {@link #reads}; other keys are ignored
     * @return a value for each key in {@link #writes}; unmodifiable
     * @throws IllegalArgumentException if a value is missing or null
     */
    public Map<String, String> run(Map<String, String> read) {
        for (String key : program.reads()) {
            if (read.get(key) == null) {
                throw new IllegalArgumentException(
                        "run needs a value for the key \"" + key + "\"; pass \"\" for a key that was never written");
            }
        }
        return Collections.unmodifiableMap(program.run(read));
    }
}
