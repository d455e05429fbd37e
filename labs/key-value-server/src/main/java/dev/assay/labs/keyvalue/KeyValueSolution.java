package dev.assay.labs.keyvalue;

import dev.assay.kit.Entry;
import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;

/** How the tests reach a solution. Every method gives a new object. */
@Entry("keyvalue.Solution")
public interface KeyValueSolution {
    /** A store without keys. It may keep one value and one version a key, and nothing for each call. */
    KeyValueServer server();

    /**
     * A client of the store, which retries until it has an answer, however long that takes. Between two tries it sleeps
     * 10 to 1,000 ms. After a timeout it has already waited 200 ms, so it may skip the sleep; the 200 ms do not count
     * towards the upper limit. If no call is lost, each of its methods calls the server once.
     *
     * @param server the way to the server; perhaps not yours
     */
    KeyValues clerk(KeyValueServer server, Time time);

    /**
     * One client's view of a lock, which is free at first.
     *
     * @param store perhaps with a clerk that is not yours
     * @param name the key that this lock may use; another name is another lock
     */
    Lock lock(KeyValues store, String name, Time time, Ids ids);

    /**
     * A server that executes commands at most once. It may keep one answer a client.
     *
     * @param application does what commands say
     */
    CommandServer onceOnly(Application application);

    /**
     * One client's commands.
     *
     * @param server the way to a {@link CommandServer}
     */
    Session session(CommandServer server, Time time, Ids ids);
}
