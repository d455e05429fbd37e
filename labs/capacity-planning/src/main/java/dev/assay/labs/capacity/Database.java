package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * A database of {@code shards * copies} machines. The data is divided evenly among the shards.
 *
 * <p><b>Locality.</b> Requests that know the shard key are divided evenly among the shards. A request that does not
 * know the shard key loads every shard in full.
 *
 * <p><b>Hot keys.</b> If a share {@code hot} of the requests is for one value of the key, the busiest shard gets
 * {@code hot + (1 - hot) / shards} of them.
 *
 * <p><b>Copies.</b> Every copy of a shard applies all of its writes, so copies add capacity only for reads, and only
 * with {@link Route.AnyCopy} or {@link Route.Cached}. If the primary is lost, another copy takes over at once.
 *
 * <p><b>Durability.</b> A lost zone must leave a copy of every shard. No confirmed write may be lost, unless the case
 * says that its data can be rebuilt. Asynchronous copies lose the latest writes with a zone.
 *
 * @param engine the kind of machine
 * @param key the shard key, which must be one of the case's two keys
 * @param shards at least 1
 * @param copies the machines of each shard, including the primary, from 1 to {@link Catalog#MAX_COPIES}
 * @param synchronous whether a write is confirmed only after the copies have it. Such a write needs 1.25 times as much
 *     capacity.
 */
public record Database(Engine engine, Key key, int shards, int copies, boolean synchronous) implements Priced {
    public Database {
        Objects.requireNonNull(engine, "engine");
        Objects.requireNonNull(key, "key");
    }

    @Override
    public double dollarsPerMonth() {
        return engine.dollarsPerMonth() * shards * copies;
    }
}
