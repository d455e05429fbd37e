package dev.assay.labs.routing.testbed;

import dev.assay.kit.port.Time;
import dev.assay.simulator.Lease;
import dev.assay.simulator.Violation;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The clock of a registry. It works only while the registry is being created or called, and refuses to sleep. */
final class RegistryClock implements Time {
    private final LongSupplier nowMillis;
    private Lease call = new Lease("the registry's call");

    RegistryClock(LongSupplier nowMillis) {
        this.nowMillis = nowMillis;
    }

    <T> T get(Supplier<T> registryCall) {
        call = new Lease("the registry's call");
        try {
            return registryCall.get();
        } finally {
            call.end();
        }
    }

    void run(Runnable registryCall) {
        get(() -> {
            registryCall.run();
            return true;
        });
    }

    @Override
    public long now() {
        call.require();
        return nowMillis.getAsLong();
    }

    @Override
    public void sleep(long millis) {
        call.require();
        throw Violation.of("API", "The registry called Time.sleep, but it must answer at once.")
                .withHint("Do not wait for a lease to expire. Compare its time with Time.now in each lookup.");
    }
}
