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
        // BEGIN SOLUTION
        // STUB: // TODO Send a Get to the owner of the key's shard, using the cached configuration. After NotHere or a
        // STUB: // failed call, pause, read the configuration again, and retry.
        // STUB: throw new UnsupportedOperationException("ShardClerk.get");
        return ((Found) askOwner(new Get(key)).answer()).value();
        // END SOLUTION
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // BEGIN SOLUTION
        // STUB: // TODO Retry a Put in the same way. Return DONE if it was applied. If it was refused, return MAYBE if
        // STUB: // an earlier attempt of this call timed out, at any group, and REFUSED otherwise.
        // STUB: throw new UnsupportedOperationException("ShardClerk.put");
        LastTry last = askOwner(new Put(key, value, version));
        if (last.answer() instanceof Applied) {
            return PutResult.DONE;
        }
        return last.isInDoubt() ? PutResult.MAYBE : PutResult.REFUSED;
    }

    /** The owner's answer, and whether an earlier try may have had its effect. */
    private record LastTry(GroupAnswer answer, boolean isInDoubt) {}

    private LastTry askOwner(GroupOperation operation) {
        boolean isInDoubt = false;
        while (true) {
            if (known == null) {
                known = Configuration.parse(store.get(Configuration.KEY).value());
            }
            try {
                GroupAnswer answer = groups.ask(known.owner(operation.shard()), operation);
                if (!(answer instanceof NotHere)) {
                    return new LastTry(answer, isInDoubt);
                }
            } catch (OutcomeUnknown | Unavailable failure) {
                isInDoubt |= failure instanceof OutcomeUnknown;
            }
            // Silence is a reason to read again, too: a group that has left may never say so.
            known = null;
            time.sleep(PAUSE_MILLIS);
        }
        // END SOLUTION
    }
}
