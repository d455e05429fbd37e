package adclick;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import java.util.function.Supplier;

/** Repeats what may be repeated. Complete as it is. */
final class Retry {
    private static final long PAUSE_MS = 200;

    private final Time time;

    Retry(Time time) {
        this.time = time;
    }

    /** Retries a port call until it succeeds. Use it only for reads and other idempotent calls. */
    <T> T idempotent(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (Unavailable | OutcomeUnknown failure) {
                time.sleep(PAUSE_MS);
            }
        }
    }
}
