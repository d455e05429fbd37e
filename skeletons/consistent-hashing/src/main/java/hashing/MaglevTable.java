package hashing;

import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Primes;
import java.util.Arrays;
import java.util.List;

/** Maglev's lookup table. */
final class MaglevTable implements Maglev {
    private final Hasher hasher;
    private final String[] table;

    MaglevTable(Hasher hasher, List<String> backends, int tableSize) {
        if (backends.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one backend");
        }
        if (!Primes.isPrime(tableSize) || tableSize < backends.size()) {
            throw new IllegalArgumentException("a table of " + tableSize + " for " + backends.size()
                    + " backends: it must be a prime, and no smaller");
        }
        this.hasher = hasher;
        this.table = new String[tableSize];
        // TODO Fill the table. The backends take turns in the order of their names, and each takes the next
        // free entry of its permutation. Do not change the caller's list.
        throw new UnsupportedOperationException("MaglevTable.new");
    }

    @Override
    public String owner(String key) {
        java.util.Objects.requireNonNull(key);
        // TODO Return the table's entry at the key's unsigned hash modulo the size of the table.
        throw new UnsupportedOperationException("MaglevTable.owner");
    }

    @Override
    public List<String> table() {
        return Arrays.asList(table.clone());
    }
}
