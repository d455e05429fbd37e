package dev.assay.simulator;

/** A monitor of the lab crashed while student code was calling the testbed. This is never the student's failure. */
public final class LabCrash extends Error {
    private static final long serialVersionUID = 1;

    LabCrash(Throwable cause) {
        super("a monitor of the lab crashed", cause);
    }
}
