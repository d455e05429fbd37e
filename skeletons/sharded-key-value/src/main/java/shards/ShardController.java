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
    /** The store key of the plan: the latest configuration that a controller has decided to publish. */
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
        // TODO Install every shard, empty, at its owner, and then publish the configuration in the store.
        // Retry each call to a group until it is answered.
        throw new UnsupportedOperationException("ShardController.initialize");
    }

    @Override
    public void recover() {
        // TODO Step 5: read the published configuration and the stored plan. If the plan directly follows that
        // configuration, finish its moves and publish it. Some steps may already have been done.
        throw new UnsupportedOperationException("ShardController.recover");
    }

    @Override
    public boolean change(Configuration next) {
        // TODO Step 4: return false unless the number follows the published one. Move each shard whose owner
        // changes, and then publish. Step 5: before the first Freeze, store the plan with a conditional write,
        // and return false if another plan has this number.
        throw new UnsupportedOperationException("ShardController.change");
    }

    @Override
    public Configuration query() {
        // TODO Read the published configuration from the store. Do not cache it: other controllers publish
        // too.
        throw new UnsupportedOperationException("ShardController.query");
    }
}
