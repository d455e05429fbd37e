package shards;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.Groups;

/** A client of the service. It finds the group that serves a key, and reports only what it knows for certain. */
final class ShardClerk implements KeyValues {
    /** The pause between two attempts. */
    private static final long PAUSE_MILLIS = 50;

    private final KeyValues store;
    private final Groups groups;
    private final Time time;
    /** Null when it has to be read from the store. */
    private Configuration known;

    ShardClerk(KeyValues store, Groups groups, Time time) {
        this.store = store;
        this.groups = groups;
        this.time = time;
    }

    @Override
    public Versioned<String> get(String key) {
        // TODO Ask the owner of the key's shard. How can you tell that the owner has changed?
        throw new UnsupportedOperationException("ShardClerk.get");
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // TODO What does a refusal mean if an earlier attempt, perhaps at another group, timed out?
        throw new UnsupportedOperationException("ShardClerk.put");
    }
}
