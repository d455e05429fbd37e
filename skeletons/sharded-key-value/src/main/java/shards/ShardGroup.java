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
    // TODO What does a group know about each shard, even about one that it has deleted?

    @Override
    public GroupAnswer apply(GroupOperation operation) {
        // TODO A switch over the five operations. Each of them can come twice, and late.
        throw new UnsupportedOperationException("ShardGroup.apply");
    }

    @Override
    public Record snapshot() {
        // TODO Return a record that you define, with everything that later answers depend on.
        throw new UnsupportedOperationException("ShardGroup.snapshot");
    }

    @Override
    public void restore(Record snapshot) {
        // TODO This replica may have a state already, and the snapshot's collections cannot be changed.
        throw new UnsupportedOperationException("ShardGroup.restore");
    }
}
