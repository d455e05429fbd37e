package keyvalue;

import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;

/** A client of the store. It retries until it has an answer, and reports only what it knows for certain. */
final class Clerk implements KeyValues {
    /** The pause between two attempts. */
    private static final long PAUSE_MILLIS = 50;

    private final KeyValueServer server;
    private final Time time;

    Clerk(KeyValueServer server, Time time) {
        this.server = server;
        this.time = time;
    }

    @Override
    public Versioned<String> get(String key) {
        // TODO Call server.get until it answers. After OutcomeUnknown or Unavailable, sleep and retry.
        throw new UnsupportedOperationException("Clerk.get");
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // TODO Call server.put with the same arguments until it answers, and return DONE, REFUSED or MAYBE.
        // What does a refusal mean if an earlier attempt timed out?
        throw new UnsupportedOperationException("Clerk.put");
    }
}
