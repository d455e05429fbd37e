package dev.assay.labs.shards.stress;

import dev.assay.exam.Require;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.GroupAnswers;
import dev.assay.labs.shards.testbed.GroupReplica;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives a group random operations, and restores it to earlier snapshots. The expected answers are derived from the list
 * of all operations that have had an effect.
 */
final class RandomOperations {
    private static final List<String> TEXTS = List.of("k", "temperature", "", "a=1, b:2;\n");
    /** Equal hash codes, and characters that a home-made encoding of snapshots loses. */
    private static final List<List<String>> AWKWARD_TEXTS = List.of(
            List.of("Aa", "BB"),
            List.of("k", " k ", "K"),
            List.of("", "null"),
            List.of("\\n|\t%2C\\", "\"#/@&\r\0"),
            List.of("é€", "😀"));

    private static final Versioned<String> UNWRITTEN = new Versioned<>(0, "");

    private record Saved(GroupReplica replica, List<GroupOperation> effects) {}

    private final ShardsSolution solution;
    private final RandomStream random;
    private final List<Saved> snapshots = new ArrayList<>();
    private GroupReplica replica;
    private List<GroupOperation> effects = new ArrayList<>();
    private boolean isRestored;
    private List<String> texts = TEXTS;

    RandomOperations(ShardsSolution solution, RandomStream random) {
        this.solution = solution;
        this.random = random;
        this.replica = new GroupReplica(solution);
    }

    void run() {
        int firstShard = random.nextInt(Configuration.SHARDS - 1);
        int snapshotPermille = Draw.oneOf(random, 0, 0, 50, 200);
        for (int steps = Draw.scaled(random, 10, 200); steps > 0; steps--) {
            if (random.chance(snapshotPermille)) {
                useSnapshot();
            } else {
                execute(draw(firstShard + random.nextInt(2)));
            }
        }
    }

    /** Takes a snapshot before every operation, and gives the operation to a restored follower too. */
    void runWithFollower() {
        for (List<String> awkward : AWKWARD_TEXTS) {
            texts = awkward;
            effects.clear();
            replica = new GroupReplica(solution);
            GroupReplica follower = new GroupReplica(solution);
            int shard = random.nextInt(Configuration.SHARDS);
            for (int steps = 1 + random.nextInt(80); steps > 0; steps--) {
                GroupOperation operation = draw(random.chance(200) ? random.nextInt(Configuration.SHARDS) : shard);
                GroupAnswer expected = expectedAnswer(operation);
                follower.restoreFrom(replica);
                execute(operation);
                if (random.chance(300)) {
                    continue;
                }
                GroupAnswer answer = follower.apply(operation);
                if (!isAccepted(follower, operation, expected, answer)) {
                    Require.matches(
                            "replicas",
                            "A replica that had just been restored from the leader's snapshot answered differently than the leader.",
                            "The answer to " + operation + ", right after a restore from the leader's snapshot,",
                            expected,
                            answer);
                }
            }
        }
    }

    private void useSnapshot() {
        snapshots.add(new Saved(new GroupReplica(solution).restoreFrom(replica), List.copyOf(effects)));
        Saved saved = random.chance(700) ? snapshots.getLast() : Draw.from(random, snapshots);
        replica = (random.chance(500) ? replica : new GroupReplica(solution)).restoreFrom(saved.replica());
        effects = new ArrayList<>(saved.effects());
        isRestored = true;
    }

    private GroupOperation draw(int shard) {
        long number = Math.max(1, number(shard) + Draw.oneOf(random, -1L, 0L, 0L, 0L, 1L, 1L, 150L, 1L << 32));
        String key = ShardKeys.in(shard, Draw.from(random, texts));
        String value = Draw.from(random, texts);
        long version = data(shard).getOrDefault(key, UNWRITTEN).version();
        return switch (random.nextInt(7)) {
            case 0, 1 -> new Get(key);
            case 2, 3 -> new Put(key, value, version + Draw.oneOf(random, -1L, 0L, 0L, 0L, 0L, 1L, 1L << 32));
            case 4 -> new Freeze(shard, number);
            case 5 -> new Delete(shard, number);
            default ->
                new Install(
                        shard,
                        number,
                        random.chance(500)
                                ? Map.of()
                                : Map.of(key, new Versioned<>(Draw.scaled(random, 1, 999), value)));
        };
    }

    private void execute(GroupOperation operation) {
        GroupAnswer expected = expectedAnswer(operation);
        GroupAnswer answer = replica.apply(operation);
        if (!isAccepted(replica, operation, expected, answer)) {
            GroupOperation last = lastMove(operation.shard());
            String what = "The answer to " + operation + (last == null ? " of a new shard" : " after " + last)
                    + (isRestored ? ", on a replica that was restored from a snapshot," : "");
            Require.matches(
                    "group",
                    "In a random series of operations, a group's apply() did not return the answer that follows from"
                            + " the shard's state, its configuration number and the earlier writes.",
                    what,
                    expected,
                    answer);
        }
        if (expected instanceof Applied || expected instanceof Frozen) {
            effects.add(operation);
        }
    }

    private boolean isAccepted(GroupReplica asked, GroupOperation operation, GroupAnswer expected, GroupAnswer answer) {
        return GroupAnswers.isAccepted(operation, expected, answer, () -> hasExpectedState(asked, operation.shard()));
    }

    private boolean hasExpectedState(GroupReplica asked, int shard) {
        Stream<GroupOperation> probes = lastMove(shard) instanceof Freeze freeze
                ? Stream.of(freeze)
                : texts.stream().map(text -> new Get(ShardKeys.in(shard, text)));
        return probes.allMatch(probe -> isAccepted(asked, probe, expectedAnswer(probe), asked.apply(probe)));
    }

    private GroupAnswer expectedAnswer(GroupOperation operation) {
        int shard = operation.shard();
        GroupOperation last = lastMove(shard);
        Map<String, Versioned<String>> data = data(shard);
        return switch (operation) {
            case Get _, Put _ when !(last instanceof Install) -> new NotHere();
            case Get get -> new Found(data.getOrDefault(get.key(), UNWRITTEN));
            case Put put ->
                appliedIf(
                        put.version() == data.getOrDefault(put.key(), UNWRITTEN).version());
            case Install install -> appliedIf(install.number() > number(shard));
            case Delete delete -> appliedIf(new Freeze(shard, delete.number()).equals(last));
            case Freeze freeze ->
                freeze.equals(last) || (last instanceof Install && freeze.number() > number(shard))
                        ? new Frozen(data)
                        : new Refused();
        };
    }

    private static GroupAnswer appliedIf(boolean isApplied) {
        return isApplied ? new Applied() : new Refused();
    }

    /** The last Install, Freeze or Delete of a shard; null if there is none. */
    private GroupOperation lastMove(int shard) {
        return effects.reversed().stream()
                .filter(effect -> effect.shard() == shard && !(effect instanceof Put))
                .findFirst()
                .orElse(null);
    }

    private long number(int shard) {
        return switch (lastMove(shard)) {
            case Install install -> install.number();
            case Freeze freeze -> freeze.number();
            case Delete delete -> delete.number();
            case null, default -> 0;
        };
    }

    private Map<String, Versioned<String>> data(int shard) {
        Map<String, Versioned<String>> data = new TreeMap<>();
        for (GroupOperation effect : effects) {
            if (effect.shard() == shard && effect instanceof Install install) {
                data = new TreeMap<>(install.data());
            } else if (effect.shard() == shard && effect instanceof Put put) {
                data.put(put.key(), new Versioned<>(put.version() + 1, put.value()));
            }
        }
        return data;
    }
}
