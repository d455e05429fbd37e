package dev.assay.labs.paxos;

import dev.assay.kit.Context;

/**
 * What a Paxos server can do: send messages, set timers and use its disk.
 *
 * <p>A message is any record that you declare. Its components may be primitives, strings, enums and other records, and
 * {@code List}, {@code Set}, {@code Map} and {@code Optional} of these. The receiver gets a copy. A server cannot send
 * to itself, so call your own method instead.
 */
public interface PaxosContext extends Context<Record> {
    /** This server's disk. */
    Stable stable();
}
