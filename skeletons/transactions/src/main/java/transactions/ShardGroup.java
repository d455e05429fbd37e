package transactions;

import dev.assay.labs.transactions.Group;
import java.util.Optional;
import transactions.Messages.*;

/** One replica of a group: the shards that it owns. */
final class ShardGroup implements Group {
    // TODO Declare the state of the shards that this group owns. Keep each shard's state apart, so that it can move.

    @Override
    public Record apply(Record message) {
        // TODO Switch over your request records, execute the request on its shard, and return an answer record.
        throw new UnsupportedOperationException("ShardGroup.apply");
    }

    @Override
    public Record release(int shard) {
        // TODO Remove the shard from this group, and return all of its state in a record that you define.
        throw new UnsupportedOperationException("ShardGroup.release");
    }

    @Override
    public void adopt(int shard, Optional<Record> state) {
        // TODO Start serving the shard. If state is empty, the shard is new and has no keys.
        // Otherwise (step 6), continue from a modifiable copy of what release returned.
        throw new UnsupportedOperationException("ShardGroup.adopt");
    }

    @Override
    public Record snapshot() {
        // TODO Return a record that you define, with everything that later answers depend on.
        throw new UnsupportedOperationException("ShardGroup.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO Replace all of this replica's state with a modifiable copy of the snapshot.
        throw new UnsupportedOperationException("ShardGroup.restore");
    }
}
