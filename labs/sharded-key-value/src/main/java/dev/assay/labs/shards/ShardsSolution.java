package dev.assay.labs.shards;

import dev.assay.kit.Entry;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;
import java.util.Set;

/** How the tests reach a solution. Every method gives a new object, and calls neither the store nor a group. */
@Entry("shards.Solution")
public interface ShardsSolution {
    /**
     * The configuration that follows when groups have joined or left. Its number is one more, even if nothing moves.
     * Only the given groups own shards, and their numbers of shards differ by at most one. As few shards as possible
     * change their owner. Equal arguments give equal plans, in whatever order the set is iterated.
     *
     * @param now need not be balanced
     * @param groups at least one, and perhaps more than there are shards; unmodifiable
     */
    Configuration plan(Configuration now, Set<Integer> groups);

    /**
     * One replica of a group, which answers as {@link GroupOperation} says. It keeps one value and one version a key,
     * and nothing for each operation. A replica that is restored from a snapshot answers like the one that took it.
     *
     * <p>The tests copy a snapshot as soon as it is taken. Declare its collections as {@code List}, {@code Set} or
     * {@code Map}; they come back unmodifiable.
     */
    StateMachine<GroupOperation, GroupAnswer> group();

    /**
     * A controller. All controllers of a service are yours, or none is.
     *
     * @param store asks again by itself, so a write can end with {@code MAYBE}
     * @param groups perhaps not yours
     */
    Controller controller(KeyValues store, Groups groups, Time time);

    /**
     * A client of the whole service, which is asked one thing at a time. It asks the owner of a key's shard, again and
     * again until it has an answer. Between two tries it pauses 10 to 1,000 ms, though it may go to a new owner at
     * once. It does not wait for a group that no longer owns the shard.
     *
     * <p>It remembers the configuration: while that stays and nothing is lost, every operation but the first is one
     * call. The answers of all clerks are linearizable. A write gives {@code DONE} only if it has written the value,
     * {@code REFUSED} only if it has not, and {@code MAYBE} only if one of its tries ended with {@code OutcomeUnknown}
     * and a later one was refused, by whichever group.
     *
     * @param store has the published configuration under {@link Configuration#KEY}; a clerk uses no other key
     * @param groups perhaps not yours
     */
    KeyValues clerk(KeyValues store, Groups groups, Time time);
}
