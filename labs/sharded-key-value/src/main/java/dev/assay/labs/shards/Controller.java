package dev.assay.labs.shards;

/**
 * Moves shards and publishes configurations. A controller can crash at any call that it makes, or pause there for any
 * length of time and then continue. Several controllers can therefore be active at once, and none waits for another.
 * They share the store, where you may use any number of keys other than {@link Configuration#KEY}. Each controller
 * handles one call at a time.
 *
 * <p>At every moment these rules hold:
 *
 * <ul>
 *   <li>At most one group serves a shard, and that group has everything that was written to the shard, with the
 *       versions.
 *   <li>A shard that keeps its owner is served throughout a change.
 *   <li>A change publishes a configuration only when each shard is served by its owner in that configuration.
 *   <li>Configurations are published in the order of their numbers, one for each number.
 * </ul>
 *
 * <p>The service is <em>settled</em> when each shard is served by its published owner and no group keeps a frozen copy.
 * It is settled whenever {@code initialize} or {@code recover} returns or {@code change} returns true, provided that no
 * other controller's call has arrived anywhere meanwhile.
 *
 * <p>A controller retries a call to a group until it has an answer, however long that takes, and pauses between
 * attempts. If another controller has finished its change, it may stop retrying.
 *
 * <p>Conventions: Between two attempts it pauses 10 to 1,000 ms; after a timeout it may skip the pause. If nothing goes
 * wrong, a change makes at most 6 calls for each shard that moves plus 12, including calls to the store.
 * {@code initialize} installs the shards before it publishes.
 */
public interface Controller {
    /**
     * Makes the owners serve all shards, which start empty, and publishes the first configuration. It is called once,
     * before any other controller or clerk is used. Its calls can be lost, but the controller does not crash during it.
     *
     * @param first has the number 1
     */
    void initialize(Configuration first);

    /**
     * Finishes the change that another controller has left unfinished, if there is one. A change that has left no trace
     * in the store or at a group does not count as unfinished.
     */
    void recover();

    /**
     * Moves the shards whose owner changes, and publishes a configuration. It need not recover first.
     *
     * <p>It may return false for two reasons only: the number does not follow the published one, or another
     * controller's change is unfinished at some time during the call. If several changes compete for the next number,
     * one of them is published, unless a controller crashes. Two changes that ask for equal configurations may both
     * return true.
     *
     * @param next may have any owners: they need not be balanced, or differ from the current ones
     * @return true only if {@code next} has been published, by whichever controller; after false, this call has no
     *     further effect
     */
    boolean change(Configuration next);

    /** Returns a configuration that was the published one at some moment during the call. */
    Configuration query();
}
