package transactions;

import dev.assay.labs.transactions.Group;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import transactions.Messages.*;

/** One replica of a group: the shards that it owns. */
final class ShardGroup implements Group {
    // BEGIN SOLUTION
    // STUB: // TODO What belongs to a shard, besides its keys and values?
    private record Snapshot(Map<Integer, Shard> shards) {}

    private final Map<Integer, Shard> shards = new HashMap<>();
    // END SOLUTION

    @Override
    public Record apply(Record message) {
        // BEGIN SOLUTION
        // STUB: // TODO A switch over your requests. Each of them can arrive twice, late, or at the wrong group.
        // STUB: throw new UnsupportedOperationException("ShardGroup.apply");
        Request request = (Request) message;
        Shard shard = shards.get(request.shard());
        if (shard == null) {
            return new WrongGroup();
        }
        return switch (request) {
            case Begin begin -> shard.begin(begin);
            case Prepare prepare -> shard.prepare(prepare);
            case Decide decide -> shard.decide(decide.proposal());
            case Finish finish -> shard.finish(finish);
        };
        // END SOLUTION
    }

    @Override
    public Record release(int shard) {
        // BEGIN SOLUTION
        // STUB: // TODO Return a record that you define, and forget the shard.
        // STUB: throw new UnsupportedOperationException("ShardGroup.release");
        return shards.remove(shard);
        // END SOLUTION
    }

    @Override
    public void adopt(int shard, Optional<Record> state) {
        // BEGIN SOLUTION
        // STUB: // TODO Every test begins with this method, with an empty state for each shard.
        // STUB: throw new UnsupportedOperationException("ShardGroup.adopt");
        Shard adopted = (Shard) state.orElse(Shard.empty());
        shards.put(shard, adopted.mutableCopy());
        // END SOLUTION
    }

    @Override
    public Record snapshot() {
        // BEGIN SOLUTION
        // STUB: // TODO Return a record that you define, with everything that later answers depend on.
        // STUB: throw new UnsupportedOperationException("ShardGroup.snapshot");
        return new Snapshot(shards);
        // END SOLUTION
    }

    @Override
    public void restore(Record snapshot) {
        // BEGIN SOLUTION
        // STUB: // TODO This replica may already have a state, and the snapshot's collections are unmodifiable.
        // STUB: throw new UnsupportedOperationException("ShardGroup.restore");
        shards.clear();
        ((Snapshot) snapshot).shards().forEach((id, saved) -> shards.put(id, saved.mutableCopy()));
        // END SOLUTION
    }
}
