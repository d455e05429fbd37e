package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import java.util.function.Supplier;

/** The calls of one controller or clerk, to the store and to the groups. */
final class Caller {
    private final ShardedSystem system;
    private final String name;
    private final boolean isClerk;
    private final PauseRule pauses;
    private int calls;
    private int arrivals;

    Caller(ShardedSystem system, Instance process, boolean isClerk) {
        this.system = system;
        this.isClerk = isClerk;
        name = process.name();
        pauses = new PauseRule(system, process);
    }

    /** A method of the controller or clerk begins. */
    void begin() {
        calls = 0;
        arrivals = 0;
        pauses.begin();
    }

    <A> A call(String service, String operation, Supplier<A> effect) {
        calls++;
        return system.call(service, operation, () -> {
            arrivals++;
            if (!isClerk) {
                system.configurations().callArrives();
            }
            return effect.get();
        });
    }

    void beforeStoreWrite(String key) {
        if (isClerk && !key.equals(Configuration.KEY)) {
            system.reject(() -> Violation.of(
                            "API",
                            "A clerk wrote a key of the store other than Configuration.KEY.",
                            "The clerk " + name + " wrote the key \"" + key + "\" of the store. It may only read.")
                    .withHint("Only controllers write to the store. A clerk sends each put to a group.")
                    .about(name));
        }
        pauses.beforeStoreCall();
    }

    PauseRule pauses() {
        return pauses;
    }

    /** How many calls it has made since the method began. */
    int calls() {
        return calls;
    }

    /** How many of its calls have arrived since the method began, including late ones of earlier methods. */
    int arrivals() {
        return arrivals;
    }
}
