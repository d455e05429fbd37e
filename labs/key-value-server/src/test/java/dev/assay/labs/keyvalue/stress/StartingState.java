package dev.assay.labs.keyvalue.stress;

import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.List;

/** What a clerk, a lock or a session has been through before a sweep injects its faults. */
enum StartingState {
    FRESH,
    AFTER_LOST_REPLY,
    LATE_REQUEST_IN_FLIGHT,
    AFTER_OUTAGE,
    AFTER_MANY_TIMEOUTS,
    /** Versions and numbers are above 127, where equal boxed numbers are different objects. */
    MUCH_USED,
    IDLE_FOR_A_DAY;

    /** The client's earlier operations, each as the faults of its first attempts. */
    List<List<Fault>> operations() {
        return switch (this) {
            case FRESH -> List.of();
            case AFTER_LOST_REPLY -> List.of(List.of(new Fault.LostReply()));
            case LATE_REQUEST_IN_FLIGHT -> List.of(List.of(new Fault.LateEffect(1_000)));
            case AFTER_OUTAGE -> List.of(Collections.nCopies(70, new Fault.Refused()));
            case AFTER_MANY_TIMEOUTS -> Collections.nCopies(20, List.of(new Fault.LostReply()));
            case MUCH_USED -> Collections.nCopies(130, List.of());
            case IDLE_FOR_A_DAY -> List.of(List.of());
        };
    }

    /** For how long the client has been unused since those operations. */
    long idleMillis() {
        return this == IDLE_FOR_A_DAY ? LockStress.DAY_MILLIS : 0;
    }
}
