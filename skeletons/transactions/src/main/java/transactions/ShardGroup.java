package transactions;

import dev.assay.labs.transactions.Group;
import java.util.Optional;
import transactions.Messages.*;

/** One replica of a group: the shards that it owns. */
final class ShardGroup implements Group {
    // TODO What belongs to a shard, besides its keys and values?

    @Override
    public Record apply(Record message) {
        // TODO A switch over your requests. Each of them can arrive twice, late, or at the wrong group.
        throw new UnsupportedOperationException("ShardGroup.apply");
    }

    @Override
    public Record release(int shard) {
        // TODO Return a record that you define, and forget the shard.
        throw new UnsupportedOperationException("ShardGroup.release");
    }

    @Override
    public void adopt(int shard, Optional<Record> state) {
        // TODO Every test begins with this method, with an empty state for each shard.
        throw new UnsupportedOperationException("ShardGroup.adopt");
    }

    @Override
    public Record snapshot() {
        // TODO Return a record that you define, with everything that later answers depend on.
        throw new UnsupportedOperationException("ShardGroup.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO This replica may already have a state, and the snapshot's collections are unmodifiable.
        throw new UnsupportedOperationException("ShardGroup.restore");
    }
}
