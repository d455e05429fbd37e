package hashing;

import dev.assay.labs.hashing.Jump;

/** Jump consistent hash. */
final class JumpHash implements Jump {
    @Override
    public int bucket(long key, int buckets) {
        if (buckets < 1) {
            throw new IllegalArgumentException(buckets + " buckets; there must be at least 1");
        }
        // TODO Return the key's bucket. Follow the algorithm in the Javadoc of Jump.bucket exactly.
        throw new UnsupportedOperationException("JumpHash.bucket");
    }
}
