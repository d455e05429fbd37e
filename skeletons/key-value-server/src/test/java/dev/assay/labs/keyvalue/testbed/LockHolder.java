package dev.assay.labs.keyvalue.testbed;

import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Violation;

/** Who has a lock, as the clients see it: one at a time. */
public final class LockHolder {
    private final String name;
    private String holder = "";

    /** @param name the lock's */
    public LockHolder(String name) {
        this.name = name;
    }

    /** A client takes the lock, keeps it for a while, and gives it back. */
    public void hold(Lock lock, KeyValueSystem.Client client, long millis) {
        take(lock, client);
        client.machine().time().sleep(millis);
        release(lock, client);
    }

    /** A client takes the lock. */
    public void take(Lock lock, KeyValueSystem.Client client) {
        lock.acquire();
        String who = client.machine().name();
        if (!holder.isEmpty()) {
            throw Violation.of("one holder", "A client acquired a lock that another client still held.",
                    "acquire returned for client " + who + " while client " + holder + " still held the lock \""
                            + name + "\".");
        }
        holder = who;
    }

    /** A client gives the lock back: from its call on, another one may have it. */
    public void release(Lock lock, KeyValueSystem.Client client) {
        if (!holder.equals(client.machine().name())) {
            throw new IllegalStateException(client.machine().name() + " does not have the lock " + name);
        }
        holder = "";
        lock.release();
    }
}
