package dev.assay.labs.hashing;

/**
 * Jump consistent hash (Lamping, Veach 2014) assigns keys to numbered buckets. A call takes about ln(buckets)
 * iterations, and needs no memory that grows with the number of buckets.
 */
public interface Jump {
    /**
     * The bucket of a key, by the published algorithm. Start with {@code b = -1, j = 0}. While {@code j < buckets}, set
     * {@code b = j}; {@code key = key * 2862933555777941757 + 1}; {@code j = (b + 1) * (2^31 / ((key >>> 33) + 1))}.
     * Compute {@code j} in double precision, with the division first, and then drop the fraction. (Integer arithmetic,
     * or a different order, rounds differently.) The bucket is the last {@code b}.
     *
     * @param buckets how many there are, at least 1
     * @return 0 to buckets - 1
     * @throws IllegalArgumentException if there are fewer than 1
     */
    int bucket(long key, int buckets);
}
