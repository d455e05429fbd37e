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
        // BEGIN SOLUTION
        // STUB: // TODO Call server.get until it answers. After OutcomeUnknown or Unavailable, sleep and retry.
        // STUB: throw new UnsupportedOperationException("Clerk.get");
        while (true) {
            try {
                return server.get(key);
            } catch (OutcomeUnknown | Unavailable lost) {
                time.sleep(PAUSE_MILLIS);
            }
        }
        // END SOLUTION
    }

    @Override
    public PutResult put(String key, String value, long version) {
        // BEGIN SOLUTION
        // STUB: // TODO Call server.put with the same arguments until it answers, and return DONE, REFUSED or MAYBE.
        // STUB: // What does a refusal mean if an earlier attempt timed out?
        // STUB: throw new UnsupportedOperationException("Clerk.put");
        boolean mayBeWritten = false;
        while (true) {
            try {
                if (server.put(key, value, version)) {
                    return PutResult.DONE;
                }
                return mayBeWritten ? PutResult.MAYBE : PutResult.REFUSED;
            } catch (OutcomeUnknown lost) {
                mayBeWritten = true;
            } catch (Unavailable absent) {
                // This try has had no effect, so it leaves no doubt.
            }
            time.sleep(PAUSE_MILLIS);
        }
        // END SOLUTION
    }
}
