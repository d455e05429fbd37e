package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All groups of a service, and the rules about who serves a shard and with which data. */
final class ObservedGroups {
    /** A key of each shard that only the testbed uses. */
    private static final List<String> PROBES =
            IntStream.range(0, Configuration.SHARDS).mapToObj(shard -> ShardKeys.in(shard, "t")).toList();

    private record Copy(int group, int shard) {}

    private final World world;
    private final Supplier<ReplicatedGroup> newGroup;
    private final ConfigurationHistory configurations;
    private final Map<Integer, ReplicatedGroup> groups = new TreeMap<>();
    private final Map<String, Versioned<String>> written = new TreeMap<>();
    private final Set<Copy> frozen = new LinkedHashSet<>();

    ObservedGroups(World world, Supplier<ReplicatedGroup> newGroup, ConfigurationHistory configurations) {
        this.world = world;
        this.newGroup = newGroup;
        this.configurations = configurations;
    }

    /** A group's name in traces. */
    static String name(int group) {
        return "group" + group;
    }

    /** Executes an operation that has arrived. */
    GroupAnswer apply(int group, GroupOperation operation) {
        GroupAnswer answer = group(group).apply(operation);
        if (operation instanceof Install install) {
            Situation.STALE_INSTALL.reachedIf(configurations.isOutdated(install.number()));
            Situation.LARGE_SHARD.reachedIf(install.data().size() > 1_000);
        }
        if (answer instanceof Applied || answer instanceof Frozen) {
            note(new Copy(group, operation.shard()), operation);
        }
        if (!(operation instanceof Get || operation instanceof Put)) {
            requireSafe(operation.shard());
        }
        return answer;
    }

    private ReplicatedGroup group(int group) {
        return groups.computeIfAbsent(group, unused -> newGroup.get());
    }

    private void note(Copy copy, GroupOperation applied) {
        switch (applied) {
            case Get get -> throw Violation.of("API", "A group answered a Get with neither Found nor NotHere.");
            case Put put -> written.put(put.key(), new Versioned<>(put.version() + 1, put.value()));
            case Freeze freeze -> {
                frozen.add(copy);
                trace(copy, "frozen, number " + freeze.number());
            }
            case Install install -> {
                frozen.remove(copy);
                trace(copy, "served, number " + install.number());
            }
            case Delete delete -> {
                frozen.remove(copy);
                trace(copy, "absent");
            }
        }
    }

    private void trace(Copy copy, String state) {
        world.writes(name(copy.group()), "shard " + copy.shard(), null, state);
    }

    private boolean serves(int group, int shard) {
        return !(group(group).peek(PROBES.get(shard)) instanceof NotHere);
    }

    private void requireSafe(int shard) {
        List<Integer> serving = new ArrayList<>(groups.keySet());
        serving.removeIf(group -> !serves(group, shard));
        if (serving.size() > 1) {
            throw broken(
                    "owner",
                    shard,
                    "Two groups served the same shard.",
                    "Groups " + serving.get(0) + " and " + serving.get(1) + " both serve shard " + shard
                            + ". At most one group may serve a shard.");
        }
        if (!serving.isEmpty()) {
            requireComplete(serving.getFirst(), shard);
        } else if (!configurations.mayMove(shard)) {
            throw broken(
                    "served",
                    shard,
                    "No group served a shard, although it does not move between the published configuration and the"
                            + " next one.",
                    "No group serves shard " + shard + ". Only a shard that moves between"
                            + " the published configuration and the next one may be without a group.");
        }
    }

    private void requireComplete(int group, int shard) {
        written.forEach((key, latest) -> {
            if (Configuration.shardOf(key) == shard && !new Found(latest).equals(group(group).peek(key))) {
                throw broken(
                        "data",
                        shard,
                        "A group served a shard without the latest write of one of its keys.",
                        "Group " + group + " serves shard " + shard + " without the latest write" + " of " + key
                                + ", which made version " + latest.version() + ".");
            }
        });
    }

    /** Requires that a configuration may be published now. */
    void requireReadyFor(Configuration next) {
        for (int shard = 0; shard < Configuration.SHARDS; shard++) {
            // Nobody reads the first configuration before initialize returns.
            if (!serves(next.owner(shard), shard) && (next.number() > 1 || Conventions.areEnforced())) {
                throw broken(
                        "publish",
                        shard,
                        "A configuration was published while a shard was not served by its owner in it.",
                        "Configuration " + next.number() + " was published although group " + next.owner(shard)
                                + " does not serve its shard " + shard + ".");
            }
        }
    }

    void requireSettled() {
        Configuration now = configurations.latest();
        for (int shard = 0; shard < Configuration.SHARDS; shard++) {
            if (!serves(now.owner(shard), shard)) {
                throw broken(
                        "settled",
                        shard,
                        "A controller returned, but a shard was not served by its published owner.",
                        "The controller has returned, but shard " + shard + " is not served by group "
                                + now.owner(shard) + ", its owner in the published configuration " + now.number()
                                + ".");
            }
            requireComplete(now.owner(shard), shard);
        }
        if (!frozen.isEmpty()) {
            Copy left = frozen.iterator().next();
            throw broken(
                    "settled",
                    left.shard(),
                    "A controller returned, but a group still kept a frozen copy of a shard.",
                    "The controller has returned, but group " + left.group() + " still keeps a frozen copy of shard "
                            + left.shard() + ".");
        }
    }

    void writeEveryShard() {
        write(PROBES, version -> "v" + version);
    }

    /** Writes to each key the value that the function gives for its new version. */
    void write(List<String> keys, LongFunction<String> value) {
        for (String key : keys) {
            long version = written.containsKey(key) ? written.get(key).version() : 0;
            Put put = new Put(key, value.apply(version + 1), version);
            Require.matches(
                    "put",
                    "The group that owns a shard in the latest configuration did not answer Applied to a Put over the"
                            + " key's current version.",
                    "The owner's answer to a Put over the present version",
                    new Applied(),
                    apply(configurations.latest().owner(put.shard()), put));
        }
    }

    /** A violation whose trace shows what was last done to the shard at each group. */
    private Violation broken(String rule, int shard, String statement, String sentence) {
        groups.keySet().forEach(group -> world.reads(name(group), "shard " + shard));
        Stream<String> keys = written.keySet().stream().filter(key -> Configuration.shardOf(key) == shard);
        return Violation.of(rule, statement, sentence)
                .about(Stream.concat(Stream.of("shard " + shard, ConfigurationStore.NAME), keys).toArray(String[]::new));
    }
}
