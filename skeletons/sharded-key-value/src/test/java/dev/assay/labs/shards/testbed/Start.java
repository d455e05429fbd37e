package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What has happened before a scenario, and the change that the scenario disturbs.
 *
 * @param history the published configurations, from number 1
 * @param next the configuration that follows them
 * @param hasKeys whether a key of every shard is written in each configuration of the history
 */
public record Start(List<Configuration> history, Configuration next, boolean hasKeys) {
    /** A change that follows {@link ShardedSystem#initialize}. */
    public static Start firstChange(Configuration next) {
        return new Start(List.of(ShardedSystem.FIRST), next, true);
    }

    /** The simplest state: the first change moves one random shard. */
    static Start oneMove(Schedule schedule) {
        int shard = schedule.stream("shard").nextInt(Configuration.SHARDS);
        return firstChange(Changes.withOwner(ShardedSystem.FIRST, shard, ShardedSystem.FIRST.owner(shard) % 3 + 1));
    }

    /** The last configuration of the history. */
    public Configuration current() {
        return history.getLast();
    }

    /** Publishes the history in a new system. */
    public void prepare(ShardedSystem system) {
        prepare(system, system.controller("init"), () -> {});
    }

    /** The same with a given controller, and with something that happens in the first configuration. */
    void prepare(ShardedSystem system, Participant<Controller> process, Runnable atFirst) {
        for (Configuration one : history) {
            if (one.number() == 1) {
                process.run("initialize", controller -> controller.initialize(one));
                atFirst.run();
            } else {
                process.run("change to " + one.text(), controller -> controller.change(one));
            }
            if (hasKeys) {
                system.writeEveryShard();
            }
        }
    }

    /** The last shard that the change moves; 0 if it moves none. */
    int shard() {
        return movingShards().max().orElse(0);
    }

    /** The successor of any configuration in which the shards of this change move away, or back if they are away. */
    public Configuration awayOrBack(Configuration now) {
        List<Integer> owners = new ArrayList<>(now.owners());
        movingShards()
                .forEach(shard -> owners.set(
                        shard, (now.owner(shard) == current().owner(shard) ? next : current()).owner(shard)));
        return new Configuration(now.number() + 1, owners);
    }

    private IntStream movingShards() {
        return IntStream.range(0, Configuration.SHARDS)
                .filter(shard -> current().owner(shard) != next.owner(shard));
    }
}
