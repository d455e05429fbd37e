package dev.assay.labs.keyvalue;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;

/** Creates the objects that the tests call. Every method returns a new object. */
@Entry("keyvalue.Solution")
public interface KeyValueSolution {
    /** An empty store. It may keep one value and one version per key, and nothing for each call. */
    KeyValueServer server();

    /**
     * A client of the store, which retries until it has an answer, however long that takes. It pauses between
     * attempts, and asks the server for every read.
     *
     * <p>Recovery: It may back off, or wait behind a circuit breaker, as long as it tries again within 1,000 ms. Once no
     * call has failed for 60 s and three further operations have been made, it is as fast and makes as few calls as a
     * new clerk, however many faults came before. One failed call then delays it at most twice as long as it can delay a
     * new clerk, plus 200 ms.
     *
     * <p>Conventions: Between two attempts it sleeps 10 to 1,000 ms; after a timeout it may skip the sleep. If its first
     * call gets a reply, each of its methods calls the server once. Sleeping longer gains nothing: the calls of a clerk
     * that does so can arrive more than a second late.
     *
     * @param server the connection to the server, which may not be your implementation
     */
    KeyValues clerk(KeyValueServer server, Time time);

    /**
     * One client's view of a lock, which is free at first.
     *
     * @param store the store, through a clerk that may not be your implementation
     * @param name identifies the lock; locks with different names are independent
     */
    Lock lock(KeyValues store, String name, Time time, Ids ids);

    /**
     * A server that executes commands at most once. It may keep one answer per client.
     *
     * @param application executes the commands
     */
    CommandServer onceOnly(Application application);

    /**
     * A session that sends one client's commands.
     *
     * @param server the connection to a {@link CommandServer}
     */
    Session session(CommandServer server, Time time, Ids ids);
}
