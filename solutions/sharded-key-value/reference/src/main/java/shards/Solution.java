package shards;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.Groups;
import dev.assay.labs.shards.ShardsSolution;
import java.util.Set;

/** How the tests reach your classes. This file is finished. You do not need to change it. */
public final class Solution implements ShardsSolution {
    @Override
    public Configuration plan(Configuration now, Set<Integer> groups) {
        return Balancer.plan(now, groups);
    }

    @Override
    public StateMachine<GroupOperation, GroupAnswer> group() {
        return new ShardGroup();
    }

    @Override
    public Controller controller(KeyValues store, Groups groups, Time time) {
        return new ShardController(store, groups, time);
    }

    @Override
    public KeyValues clerk(KeyValues store, Groups groups, Time time) {
        return new ShardClerk(store, groups, time);
    }
}
