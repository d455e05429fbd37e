package transactions;

import dev.assay.labs.transactions.Group;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import transactions.Messages.*;

/** One replica of a group: the shards that it owns. */
final class ShardGroup implements Group {
    // BEGIN SOLUTION
    // STUB: // TODO Declare the state of the shards that this group owns. Keep each shard's state apart, so that it can move.
    private record Snapshot(Map<Integer, Shard> shards) {}

    private final Map<Integer, Shard> shards = new HashMap<>();
    // END SOLUTION

    @Override
    public Record apply(Record message) {
        // BEGIN SOLUTION
        // STUB: // TODO Switch over your request records, execute the request on its shard, and return an answer record.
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
        // STUB: // TODO Remove the shard from this group, and return all of its state in a record that you define.
        // STUB: throw new UnsupportedOperationException("ShardGroup.release");
        return shards.remove(shard);
        // END SOLUTION
    }

    @Override
    public void adopt(int shard, Optional<Record> state) {
        // BEGIN SOLUTION
        // STUB: // TODO Start serving the shard. If state is empty, the shard is new and has no keys.
        // STUB: // Otherwise (step 6), continue from a modifiable copy of what release returned.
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
        // STUB: // TODO Replace all of this replica's state with a modifiable copy of the snapshot.
        // STUB: throw new UnsupportedOperationException("ShardGroup.restore");
        shards.clear();
        ((Snapshot) snapshot).shards().forEach((id, saved) -> shards.put(id, saved.mutableCopy()));
        // END SOLUTION
    }
}
