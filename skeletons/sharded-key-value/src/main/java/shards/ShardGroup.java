package shards;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;

/** One replica of a group: the shards that it serves, and what it remembers of the others. */
final class ShardGroup implements StateMachine<GroupOperation, GroupAnswer> {
    // TODO Add fields for each shard's state, number and keys. A deleted shard keeps its number.

    @Override
    public GroupAnswer apply(GroupOperation operation) {
        // TODO Switch over the five operations, and answer each as the Javadoc of GroupOperation specifies.
        throw new UnsupportedOperationException("ShardGroup.apply");
    }

    @Override
    public Record snapshot() {
        // TODO Return a record of your own with the state, number and keys of every shard.
        throw new UnsupportedOperationException("ShardGroup.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO Replace the whole state with the snapshot's. Copy its collections, because they are
        // unmodifiable.
        throw new UnsupportedOperationException("ShardGroup.restore");
    }
}
