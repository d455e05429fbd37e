package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import java.util.Objects;
import java.util.function.Supplier;

/** One process's way to the store. It asks again until it has an answer; each try is a call that can go wrong. */
final class StoreConnection implements KeyValues {
    private static final long PAUSE_MILLIS = 20;

    private final ShardedSystem system;
    private final Time time;
    private final Caller caller;
    private int unanswered;
    private long configurationVersion;

    StoreConnection(ShardedSystem system, Caller caller, Time time) {
        this.system = system;
        this.caller = caller;
        this.time = time;
    }

    @Override
    public Versioned<String> get(String key) {
        Objects.requireNonNull(key, "the key is null");
        caller.pauses().beforeStoreCall();
        Versioned<String> read = untilAnswered("get " + key, () -> system.store().get(key));
        if (key.equals(Configuration.KEY) && read.version() > configurationVersion) {
            configurationVersion = read.version();
            caller.pauses().madeProgress();
        }
        return read;
    }

    @Override
    public PutResult put(String key, String value, long version) {
        Objects.requireNonNull(key, "the key is null");
        Objects.requireNonNull(value, "the value is null");
        caller.beforeStoreWrite(key);
        int before = unanswered;
        if (untilAnswered("put " + key + " over version " + version, () -> system.store().put(key, value, version))) {
            return PutResult.DONE;
        }
        Situation.STORE_MAYBE.reachedIf(unanswered > before);
        return unanswered == before ? PutResult.REFUSED : PutResult.MAYBE;
    }

    private <A> A untilAnswered(String operation, Supplier<A> effect) {
        while (true) {
            try {
                return caller.call(ConfigurationStore.NAME, operation, effect);
            } catch (OutcomeUnknown | Unavailable failed) {
                unanswered += failed instanceof OutcomeUnknown ? 1 : 0;
                time.sleep(PAUSE_MILLIS);
            }
        }
    }
}
