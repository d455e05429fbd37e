package dev.assay.labs.primarybackup;

import dev.assay.kit.Context;

/** What a client can use: the network, timers, and a way to return a result to its caller. */
public interface ClientContext extends Context<Record> {
    /**
     * Ends the operation in progress. Call it once for each call of {@link ClientNode#begin}. The next operation begins
     * after your handler has returned.
     *
     * @param value the value of a {@link Reply} with this operation's number
     */
    void complete(String value);
}
