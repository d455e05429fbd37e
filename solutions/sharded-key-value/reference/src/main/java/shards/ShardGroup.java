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
import java.util.HashMap;
import java.util.Map;

/** One replica of a group: the shards that it serves, and what it remembers of the others. */
final class ShardGroup implements StateMachine<GroupOperation, GroupAnswer> {
    // BEGIN SOLUTION
    // STUB: // TODO Add fields for each shard's state, number and keys. A deleted shard keeps its number.
    private enum Phase { ABSENT, SERVED, FROZEN }

    private record Shard(Phase phase, long number, Map<String, Versioned<String>> data) {
        Versioned<String> read(String key) {
            return data.getOrDefault(key, new Versioned<>(0, ""));
        }

        boolean isFrozenWith(long wanted) {
            return phase == Phase.FROZEN && number == wanted;
        }
    }

    private record SavedShards(Map<Integer, Shard> shards) {}

    private final Map<Integer, Shard> shards = new HashMap<>();
    // END SOLUTION

    @Override
    public GroupAnswer apply(GroupOperation operation) {
        // BEGIN SOLUTION
        // STUB: // TODO Switch over the five operations, and answer each as the Javadoc of GroupOperation specifies.
        // STUB: throw new UnsupportedOperationException("ShardGroup.apply");
        Shard shard = shards.getOrDefault(operation.shard(), new Shard(Phase.ABSENT, 0, Map.of()));
        boolean isServed = shard.phase() == Phase.SERVED;
        return switch (operation) {
            case Get get -> isServed ? new Found(shard.read(get.key())) : new NotHere();
            case Put put -> isServed ? put(shard, put) : new NotHere();
            case Freeze freeze -> freeze(shard, freeze);
            case Install install -> install(shard, install);
            case Delete delete -> delete(shard, delete);
        };
        // END SOLUTION
    }

    @Override
    public Record snapshot() {
        // BEGIN SOLUTION
        // STUB: // TODO Return a record of your own with the state, number and keys of every shard.
        // STUB: throw new UnsupportedOperationException("ShardGroup.snapshot");
        return new SavedShards(shards);
        // END SOLUTION
    }

    @Override
    public void restore(Record snapshot) {
        // BEGIN SOLUTION
        // STUB: // TODO Replace the whole state with the snapshot's. Copy its collections, because they are
        // STUB: // unmodifiable.
        // STUB: throw new UnsupportedOperationException("ShardGroup.restore");
        shards.clear();
        ((SavedShards) snapshot).shards().forEach((id, saved) -> set(id, saved.phase(), saved.number(), saved.data()));
    }

    private GroupAnswer put(Shard shard, Put put) {
        long version = shard.read(put.key()).version();
        if (put.version() != version) {
            return new Refused();
        }
        shard.data().put(put.key(), new Versioned<>(version + 1, put.value()));
        return new Applied();
    }

    private GroupAnswer freeze(Shard shard, Freeze freeze) {
        boolean isNew = shard.phase() == Phase.SERVED && shard.number() < freeze.number();
        if (!isNew && !shard.isFrozenWith(freeze.number())) {
            return new Refused();
        }
        set(freeze.shard(), Phase.FROZEN, freeze.number(), shard.data());
        return new Frozen(shard.data());
    }

    private GroupAnswer install(Shard shard, Install install) {
        if (install.number() <= shard.number()) {
            return new Refused();
        }
        set(install.shard(), Phase.SERVED, install.number(), install.data());
        return new Applied();
    }

    private GroupAnswer delete(Shard shard, Delete delete) {
        if (!shard.isFrozenWith(delete.number())) {
            return new Refused();
        }
        // The number stays: it is all that keeps a late Install from bringing the shard back.
        set(delete.shard(), Phase.ABSENT, shard.number(), Map.of());
        return new Applied();
    }

    private void set(int id, Phase phase, long number, Map<String, Versioned<String>> data) {
        shards.put(id, new Shard(phase, number, new HashMap<>(data)));
        // END SOLUTION
    }
}
