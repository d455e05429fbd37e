package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The states from which the fault sweeps start. The last configuration of each is the one that is yet to be published. */
public enum StartingState {
    /** A group gives its shards to two others. */
    GROUP_LEAVES(true, "1:1,1,2,2,3,3", "2:2,3,2,2,3,3"),
    /** A new group takes shards from two others. The ids are prefixes of each other. */
    GROUP_JOINS(true, "1:1,1,1,11,11,11", "2:111,1,1,11,11,111"),
    /** A group that has left gets its shard back from a group that leaves in turn. The ids are large. */
    GROUP_RETURNS(true, "1:1000,1,2,2,3,3", "2:2147483647,1,2,2,3,3", "3:1000,1,2,2,3,3"),
    /** Two groups each give and take a shard. */
    GROUPS_SWAP(true, "1:1,1,2,2,3,3", "2:3,1,2,2,3,1"),
    /** All shards move between the same two groups. */
    ONLY_GROUP_IS_REPLACED(true, "1:1,1,1,1,1,1", "2:4,4,4,4,4,4"),
    /** Only the number changes, after a change that moved a shard. */
    NOTHING_MOVES(true, "1:1,1,2,2,3,3", "2:2,1,2,2,3,3", "3:2,1,2,2,3,3"),
    /** A shard moves before any key has been written. */
    EMPTY_SHARD(false, "1:1,1,2,2,3,3", "2:1,1,2,3,3,3"),
    /** A shard moves on to a third group, and the number gets a second digit. */
    TENTH_CONFIGURATION(true, "1:1,1,2,2,3,3", "9:2,1,2,2,3,3", "10:3,1,2,2,3,3");

    private final boolean hasKeys;
    private final String texts;

    StartingState(boolean hasKeys, String... texts) {
        this.hasKeys = hasKeys;
        this.texts = String.join(" ", texts);
    }

    /** All states, in the order of their declaration. */
    public static List<Start> all() {
        return Stream.of(values()).map(StartingState::start).toList();
    }

    /** What a sweep adds to its simplest state: all states, or none in the replay of a trace from before version 0.7.0. */
    public static List<Start> addedTo(Schedule schedule) {
        return ShardedSystem.isRevised(schedule) ? all() : List.of();
    }

    /**
     * One state for a random workload, or none in the replay of a trace from before version 0.7.0.
     *
     * @param keys distinguish several draws in one schedule
     */
    public static Optional<Start> draw(Schedule schedule, long... keys) {
        return ShardedSystem.isRevised(schedule)
                ? Optional.of(Draw.oneOf(schedule.stream("starting state", keys), values())
                        .start())
                : Optional.empty();
    }

    /** A number that is not listed is a change that moves nothing. */
    Start start() {
        List<Configuration> history = new ArrayList<>();
        for (String text : texts.split(" ", -1)) {
            Configuration listed = Configuration.parse(text);
            while (history.size() + 1 < listed.number()) {
                history.add(
                        new Configuration(history.size() + 1L, history.getLast().owners()));
            }
            history.add(listed);
        }
        Configuration next = history.removeLast();
        return new Start(List.copyOf(history), next, hasKeys);
    }
}
