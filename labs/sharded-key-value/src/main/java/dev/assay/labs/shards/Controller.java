package dev.assay.labs.shards;

/**
 * Moves shards and publishes configurations. A controller can die at any call that it makes, or stand still there for
 * any length of time and then go on. So several can be at work at once, and none waits for another. They share the
 * store, where all keys but {@link Configuration#KEY} are yours to use, as many as you like. One
 * controller is asked one thing at a time.
 *
 * <p>At every moment these rules hold:
 *
 * <ul>
 *   <li>At most one group serves a shard, and it has all that was written to the shard, with the versions.
 *   <li>A shard that keeps its owner is served throughout a change.
 *   <li>A configuration is published only when each shard is served by its owner in it.
 *   <li>Configurations are published in the order of their numbers, one for each number.
 * </ul>
 *
 * <p>The service is <em>settled</em> when each shard is served by its published owner and no group keeps a frozen copy.
 * It is settled whenever {@code initialize} or {@code recover} returns or {@code change} gives true, provided that no
 * other controller's call has arrived anywhere meanwhile.
 *
 * <p>A controller asks a group again until it has an answer, however long that takes. Between two tries it
 * pauses 10 to 1,000 ms. One whose change somebody else has finished may stop asking, and need not.
 */
public interface Controller {
    /**
     * Has every shard served, without keys, and publishes the first configuration. It is called once, before any other
     * controller or clerk is used. Its calls can be lost, but its controller does not die in it.
     *
     * @param first has the number 1
     */
    void initialize(Configuration first);

    /**
     * Finishes the change that another controller has left unfinished, if there is one. If that controller has left no
     * trace in the store or at a group, there is none.
     */
    void recover();

    /**
     * Moves the shards whose owner changes, and publishes a configuration. It need not recover first. If nothing goes
     * wrong it makes at most 6 calls for each shard that moves and 12 more, those of the store included.
     *
     * <p>It may give false for two reasons only: the number does not follow the published one, or another controller's
     * change is unfinished at some time during the call. Of changes that compete for the following number one is
     * published, unless a controller dies. Two that ask for equal configurations may both give true.
     *
     * @param next any owners: they need not be balanced, nor differ from the present ones
     * @return true only if {@code next} has been published, by whichever controller; after false nothing more comes of
     *     this call
     */
    boolean change(Configuration next);

    /** The configuration that is the published one at some moment during the call. */
    Configuration query();
}
