package dev.assay.labs.shards;

import dev.assay.kit.Entry;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;
import java.util.Set;

/** How the tests reach a solution. Every method returns a new object, and calls neither the store nor a group. */
@Entry("shards.Solution")
public interface ShardsSolution {
    /**
     * The next configuration after groups have joined or left. Its number is one more. Only the
     * given groups own shards, and their numbers of shards differ by at most one. As few shards as possible change
     * their owner. Equal arguments give equal plans, in whatever order the set is iterated.
     *
     * <p>Conventions: The number grows even if nothing moves.
     *
     * @param now need not be balanced
     * @param groups at least one, and perhaps more than there are shards; unmodifiable
     */
    Configuration plan(Configuration now, Set<Integer> groups);

    /**
     * One replica of a group, which answers as {@link GroupOperation} says. It keeps one value and one version per key,
     * and nothing for each operation. A replica that is restored from a snapshot answers like the one that took it.
     *
     * <p>The tests copy a snapshot as soon as it is taken. Declare its collections as {@code List}, {@code Set} or
     * {@code Map}; they come back unmodifiable.
     */
    StateMachine<GroupOperation, GroupAnswer> group();

    /**
     * A controller. Within one service, either all controllers are your implementation or none is.
     *
     * @param store retries by itself, so a write can end with {@code MAYBE}
     * @param groups may not be your implementation
     */
    Controller controller(KeyValues store, Groups groups, Time time);

    /**
     * A client of the whole service, used for one operation at a time. It sends the operation to the owner of the key's
     * shard, and retries until it has an answer. It pauses between attempts. It does not wait for a group that no
     * longer owns the shard. It caches the configuration, so that most operations do not call the store.
     *
     * <p>The answers of all clerks are linearizable. A write returns {@code DONE} only if it has written the value,
     * and {@code REFUSED} only if it has not. It returns {@code MAYBE} only if one of its attempts ended with
     * {@code OutcomeUnknown} and a later one was refused, by whichever group.
     *
     * <p>Conventions: Between two attempts it pauses 10 to 1,000 ms, though it may go to a new owner at once, and may
     * skip the pause after a timeout. While the configuration is unchanged and nothing is lost, every operation but the
     * first is one call.
     *
     * @param store has the published configuration under {@link Configuration#KEY}; a clerk only reads the store
     * @param groups may not be your implementation
     */
    KeyValues clerk(KeyValues store, Groups groups, Time time);
}
