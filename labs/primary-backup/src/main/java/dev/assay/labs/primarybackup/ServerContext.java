package dev.assay.labs.primarybackup;

import dev.assay.kit.Context;
import dev.assay.kit.StateMachine;

/** What a server can use: the network, timers, and its own copy of the application. There is no disk. */
public interface ServerContext extends Context<Record> {
    /**
     * This server's copy of the store, empty at first. It executes every operation that you give it, and does not detect
     * duplicates. Its snapshot can be part of a message: declare the component as {@link Record}.
     *
     * @return the same object at every call
     */
    StateMachine<Operation, String> application();
}
