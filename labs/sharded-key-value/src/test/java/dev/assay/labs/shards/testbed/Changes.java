package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Changes of the configuration that nothing disturbs, and that therefore have to succeed. */
public final class Changes {
    private static final int CALLS_PER_MOVE = 6;
    private static final int FURTHER_CALLS = 12;
    private static final int TOLERATED_FACTOR = 3;

    private Changes() {}

    /** How many shards have different owners in two configurations. */
    public static long moves(Configuration from, Configuration to) {
        return IntStream.range(0, Configuration.SHARDS)
                .filter(shard -> from.owner(shard) != to.owner(shard))
                .count();
    }

    /** The next configuration, in which one shard has this owner. */
    public static Configuration withOwner(Configuration now, int shard, int owner) {
        List<Integer> owners = new ArrayList<>(now.owners());
        owners.set(shard, owner);
        return new Configuration(now.number() + 1, owners);
    }

    /** A change while no other controller makes calls: it has to succeed and to leave the service settled. */
    public static void makeAlone(ShardedSystem system, Controller controller, Configuration next) {
        requireAccepted(controller.change(next));
        system.requireSettled();
        system.writeEveryShard();
    }

    static void requireAccepted(boolean isAccepted) {
        Require.that(
                "change",
                isAccepted,
                "change() returned false, although the service was recovered and no other controller made calls.");
    }

    /** Like {@link #makeAlone} where no call fails, so that the limit on calls applies. */
    public static void makeCheaply(
            ShardedSystem system, Participant<Controller> process, Controller controller, Configuration next) {
        long moves = moves(controller.query(), next);
        int before = process.calls();
        makeAlone(system, controller, next);
        requireFewCalls(process.calls() - before, moves);
    }

    static void requireFewCalls(int calls, long moves) {
        long limit = CALLS_PER_MOVE * moves + FURTHER_CALLS;
        if (Conventions.exceeds(calls, limit, TOLERATED_FACTOR * limit)) {
            throw Violation.of(
                    "calls",
                    "An undisturbed change made more than 6 calls for each shard that moves, plus 12.",
                    "change() made " + calls + " calls to move " + moves + " shards. The limit is " + CALLS_PER_MOVE
                            + " for each shard, plus " + FURTHER_CALLS + ".");
        }
    }
}
