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
import java.util.Map;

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
        // BEGIN SOLUTION
        // STUB: // TODO Install every shard, empty, at its owner, and then publish the configuration in the store.
        // STUB: // Retry each call to a group until it is answered.
        // STUB: throw new UnsupportedOperationException("ShardController.initialize");
        store.put(PLAN, first.text(), 0);
        for (int shard = 0; shard < Configuration.SHARDS; shard++) {
            ask(first.owner(shard), new Install(shard, first.number(), Map.of()));
        }
        store.put(Configuration.KEY, first.text(), 0);
        // END SOLUTION
    }

    @Override
    public void recover() {
        // BEGIN SOLUTION
        // STUB: // TODO Step 5: read the published configuration and the stored plan. If the plan directly follows that
        // STUB: // configuration, finish its moves and publish it. Some steps may already have been done.
        // STUB: throw new UnsupportedOperationException("ShardController.recover");
        Versioned<String> published = store.get(Configuration.KEY);
        Configuration planned = parsed(store.get(PLAN));
        // Whole changes can lie between the two reads. Only the plan that follows says where these shards go.
        if (planned.number() == parsed(published).number() + 1) {
            carryOut(published, planned);
        }
        // END SOLUTION
    }

    @Override
    public boolean change(Configuration next) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 4: return false unless the number follows the published one. Move each shard whose owner
        // STUB: // changes, and then publish. Step 5: before the first Freeze, store the plan with a conditional write,
        // STUB: // and return false if another plan has this number.
        // STUB: throw new UnsupportedOperationException("ShardController.change");
        Versioned<String> current = store.get(Configuration.KEY);
        if (next.number() != parsed(current).number() + 1 || !claim(next)) {
            return false;
        }
        carryOut(current, next);
        return true;
        // END SOLUTION
    }

    @Override
    public Configuration query() {
        // BEGIN SOLUTION
        // STUB: // TODO Read the published configuration from the store. Do not cache it: other controllers publish
        // STUB: // too.
        // STUB: throw new UnsupportedOperationException("ShardController.query");
        return parsed(store.get(Configuration.KEY));
    }

    /** Makes a configuration the one plan with its number, unless another controller was faster. */
    private boolean claim(Configuration next) {
        Versioned<String> latest = store.get(PLAN);
        if (parsed(latest).number() >= next.number()) {
            return false;
        }
        return switch (store.put(PLAN, next.text(), latest.version())) {
            case DONE -> true;
            case REFUSED -> false;
            case MAYBE -> parsed(store.get(PLAN)).equals(next);
        };
    }

    private void carryOut(Versioned<String> published, Configuration next) {
        Configuration now = parsed(published);
        for (int shard = 0; shard < now.owners().size(); shard++) {
            if (now.owner(shard) != next.owner(shard)) {
                move(shard, now.owner(shard), next.owner(shard), next.number());
            }
        }
        // The result does not matter: whoever has replaced this version has published the same plan.
        store.put(Configuration.KEY, next.text(), published.version());
    }

    /** A step is refused only if it has been taken before; a Freeze, only if the whole move has. */
    private void move(int shard, int from, int to, long number) {
        if (ask(from, new Freeze(shard, number)) instanceof Frozen frozen) {
            ask(to, new Install(shard, number, frozen.data()));
            ask(from, new Delete(shard, number));
        }
    }

    private GroupAnswer ask(int group, GroupOperation operation) {
        while (true) {
            try {
                return groups.ask(group, operation);
            } catch (OutcomeUnknown | Unavailable unanswered) {
                time.sleep(PAUSE_MILLIS);
            }
        }
    }

    private static Configuration parsed(Versioned<String> stored) {
        return Configuration.parse(stored.value());
        // END SOLUTION
    }
}
