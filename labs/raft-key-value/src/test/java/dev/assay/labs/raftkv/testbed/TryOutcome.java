package dev.assay.labs.raftkv.testbed;

import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;

/** What can become of one try of a clerk. */
public enum TryOutcome {
    /** The command is executed, and the reply is DONE. */
    DONE,
    /** The server does not lead. */
    ELSEWHERE,
    /** The server is not there, and the clerk learns that at once. */
    UNAVAILABLE,
    /** The reply is UNKNOWN, and the command is never executed. */
    UNKNOWN_DROPPED,
    /** The reply is UNKNOWN, and the command is executed. */
    UNKNOWN_EXECUTED,
    /** The request is lost. */
    SILENT_DROPPED,
    /** The command is executed, and the reply is lost. */
    SILENT_EXECUTED,
    /** There is no reply, and the command is executed long after the clerk has given up. */
    SILENT_LATE;

    /** What the network does to the call. */
    Fault fault() {
        return switch (this) {
            case UNAVAILABLE -> new Fault.Refused();
            case SILENT_DROPPED -> new Fault.LostRequest();
            case SILENT_EXECUTED -> new Fault.LostReply();
            case SILENT_LATE -> new Fault.LateEffect(5_000);
            case DONE, ELSEWHERE, UNKNOWN_DROPPED, UNKNOWN_EXECUTED -> Faults.NONE;
        };
    }

    /** Whether the clerk cannot tell if the command is executed. */
    boolean leavesDoubt() {
        return this != DONE && this != ELSEWHERE && this != UNAVAILABLE;
    }
}
