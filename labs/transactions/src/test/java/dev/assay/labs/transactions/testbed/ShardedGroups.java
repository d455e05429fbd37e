package dev.assay.labs.transactions.testbed;

import dev.assay.exam.Footprint;
import dev.assay.labs.transactions.Group;
import dev.assay.labs.transactions.Shards;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.RecordValues;
import dev.assay.simulator.service.Replicas;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The groups of a {@link TransactionSystem}, the shards that they own, and the requests that they have been sent. */
public final class ShardedGroups {
    static final String DIRECTORY = "directory";

    private record Sent(int group, Record request, int earlierMoves) {}

    private final World world;
    private final Deployment deployment;
    private final Map<Integer, Replicas<Group>> groups = new TreeMap<>();
    private final List<Integer> owners;
    private final List<Sent> sent = new ArrayList<>();
    /** Each group's latest operation. Empty unless the run is recorded. */
    private final Map<Integer, String> latestOperations = new TreeMap<>();

    private final boolean isRecorded;
    private int moves;

    ShardedGroups(World world, Deployment deployment, boolean isRecorded) {
        this.isRecorded = isRecorded;
        this.world = world;
        this.deployment = deployment;
        owners = new ArrayList<>(deployment.owners());
        for (int shard = 0; shard < Shards.COUNT; shard++) {
            adopt(shard, Optional.empty());
        }
    }

    /** A group's name in traces, and in {@link PortCall#port}. */
    public static String name(int group) {
        return "group" + group;
    }

    /** The current owner of each shard. */
    public List<Integer> owners() {
        return List.copyOf(owners);
    }

    int moveCount() {
        return moves;
    }

    /** Whether a call goes to a group that owns no shard. */
    boolean isToRetiredGroup(PortCall call) {
        return moves > 0
                && !call.port().equals(DIRECTORY)
                && owners.stream().noneMatch(owner -> name(owner).equals(call.port()));
    }

    /** Moves a shard to a group, which is created if it is new. Does nothing if the group already owns the shard. */
    public void move(int shard, int group) {
        int previous = owners.get(shard);
        if (previous == group) {
            return;
        }
        moves++;
        Situation.SHARD_RETURNS.reachedIf(group == deployment.owners().get(shard));
        world.outside(
                "operator", () -> "moves shard " + shard + " from " + name(previous) + " to " + name(group), () -> {
                    Record state = guarded(() -> groups.get(previous)
                            .applyWithoutComparing(replica -> copyOfResult("release", replica.release(shard))));
                    trace(previous, () -> "release " + shard);
                    trace(group, () -> "adopt " + shard);
                    owners.set(shard, group);
                    adopt(shard, Optional.of(state));
                });
    }

    /** Moves the shards, one after the other, to these owners. */
    public void moveTo(List<Integer> newOwners) {
        for (int shard = 0; shard < Shards.COUNT; shard++) {
            move(shard, newOwners.get(shard));
        }
    }

    /** Restores the leader of each group from its own snapshot. */
    void restoreLeaders() {
        groups.forEach((id, replicas) -> world.outside(
                "operator",
                () -> "restores " + name(id),
                () -> guarded(() -> {
                    trace(id, () -> "restore");
                    Replicas.restore(replicas.leader(), replicas.leader());
                    return id;
                })));
    }

    /** Replaces the replicas of each group with new ones, which know only the old leader's snapshot. */
    void replaceReplicas() {
        for (int id : List.copyOf(groups.keySet())) {
            world.outside(
                    "operator",
                    () -> "restarts " + name(id) + " from a snapshot",
                    () -> guarded(() -> {
                        trace(id, () -> "restore");
                        Group old = groups.put(id, create(id)).leader();
                        return groups.get(id).applyWithoutComparing(replica -> {
                            Replicas.restore(replica, old);
                            return id;
                        });
                    }));
        }
    }

    private void adopt(int shard, Optional<Record> state) {
        guarded(() -> groups.computeIfAbsent(owners.get(shard), this::create).applyWithoutComparing(replica -> {
            replica.adopt(shard, PlainData.copy(state));
            return shard;
        }));
    }

    private Replicas<Group> create(int id) {
        Replicas<Group> replicas = new Replicas<>(() -> deployment.solution().group(id), deployment.snapshotInterval());
        world.show(name(id), replicas::leader);
        return replicas;
    }

    /** The number of requests that coordinators have sent to groups, including those that were lost. */
    public int requestCount() {
        return sent.size();
    }

    /**
     * Delivers a duplicate of a request to the group that it was sent to. Nobody gets the answer.
     *
     * @param index counted from 0 in the order of sending, less than {@link #requestCount}
     */
    public void repeat(int index) {
        Sent old = sent.get(index);
        Situation.DUPLICATE_AFTER_MOVE.reachedIf(moves > old.earlierMoves());
        world.outside(
                "network",
                () -> "repeats to " + name(old.group()) + ": " + RecordValues.asOperation(old.request()),
                () -> apply(old.group(), old.request()));
    }

    /** Repeats the requests from one index up to, but not including, another. */
    public void repeat(int from, int to) {
        IntStream.range(from, to).forEach(this::repeat);
    }

    /** The memory of one replica of a group, in the slots of {@link Footprint}; 0 in an IDE. */
    long memory(int group) {
        return Footprint.slots(groups.get(group).leader()).orElse(0);
    }

    long totalMemory() {
        return groups.keySet().stream().mapToLong(this::memory).sum();
    }

    void recordSent(int group, Record request) {
        if (!groups.containsKey(group)) {
            throw new IllegalArgumentException("there is no group " + group + "; use an id from Groups.owners()");
        }
        sent.add(new Sent(group, request, moves));
    }

    Record apply(int group, Record request) {
        trace(group, () -> RecordValues.asOperation(request));
        return guarded(() -> {
            try {
                Record received = Rebuilt.of(request);
                return Rebuilt.of(
                        groups.get(group).apply(request, replica -> copyOfResult("apply", replica.apply(received))));
            } catch (Violation violation) {
                throw violation.about(name(group));
            }
        });
    }

    /**
     * A trace keeps the events that a failure depends on. A group's state is opaque, so each of its operations is taken
     * to depend on the previous one. Polls for a lock are left out of that chain.
     */
    private void trace(int group, Supplier<String> operation) {
        if (!isRecorded) {
            return;
        }
        String text = operation.get();
        world.reads(name(group), "state");
        if (!text.equals(latestOperations.put(group, text))) {
            world.writes(name(group), "state");
        }
    }

    private static Record copyOfResult(String method, Record result) {
        if (result == null) {
            throw Violation.of("API", FixedText.of("A group's ", method, " returned null."));
        }
        return PlainData.copy(result);
    }

    /** Runs code of a group. A failure ends the run, even if the calling coordinator catches everything. */
    private <R> R guarded(Supplier<R> work) {
        try {
            return work.get();
        } catch (Violation violation) {
            throw endWith(violation);
        } catch (RuntimeException thrown) {
            throw endWith(Violation.of(
                    "API",
                    FixedText.of("A group threw ", Blame.kind(thrown), "."),
                    "A group threw " + Blame.describe(thrown, deployment.studentPackage()) + "."));
        }
    }

    private Violation endWith(Violation violation) {
        world.after(0, () -> {
            throw violation;
        });
        return violation;
    }
}
