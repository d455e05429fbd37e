package transactions;

import dev.assay.labs.transactions.Group;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import transactions.Messages.*;

final class ShardGroup implements Group {
    private record Snapshot(Map<Integer, Shard> shards) {}

    private final Map<Integer, Shard> shards = new TreeMap<>();

    @Override
    public Record apply(Record message) {
        Request request = (Request) message;
        Shard shard = shards.get(request.shard());
        return shard == null ? new WrongGroup() : shard.apply(request);
    }

    @Override
    public Record release(int shard) {
        return shards.remove(shard);
    }

    @Override
    public void adopt(int shard, Optional<Record> state) {
        shards.put(shard, ((Shard) state.orElseGet(Shard::empty)).mutableCopy());
    }

    @Override
    public Record snapshot() {
        return new Snapshot(shards);
    }

    @Override
    public void restore(Record snapshot) {
        shards.clear();
        ((Snapshot) snapshot).shards().forEach((id, shard) -> adopt(id, Optional.of(shard)));
    }
}
