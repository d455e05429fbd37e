package shards;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.Groups;

/** Takes the service from one configuration to the next, in steps that any other controller can repeat. */
final class ShardController implements Controller {
    /** The key of the latest configuration that a controller has set out to publish. */
    private static final String PLAN = "plan";
    /** The pause between two attempts. */
    private static final long PAUSE_MILLIS = 50;

    private final KeyValues store;
    private final Groups groups;
    private final Time time;

    ShardController(KeyValues store, Groups groups, Time time) {
        this.store = store;
        this.groups = groups;
        this.time = time;
    }

    @Override
    public void initialize(Configuration first) {
        // TODO A new group serves no shard.
        throw new UnsupportedOperationException("ShardController.initialize");
    }

    @Override
    public void recover() {
        // TODO How do you know that a change is unfinished? Anything can happen between two of your calls.
        throw new UnsupportedOperationException("ShardController.recover");
    }

    @Override
    public boolean change(Configuration next) {
        // TODO What must be in the store before the first shard is frozen? Who else may want this number?
        throw new UnsupportedOperationException("ShardController.change");
    }

    @Override
    public Configuration query() {
        // TODO Other controllers publish too.
        throw new UnsupportedOperationException("ShardController.query");
    }
}
