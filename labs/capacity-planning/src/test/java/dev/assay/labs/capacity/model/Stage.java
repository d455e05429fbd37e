package dev.assay.labs.capacity.model;

/** What a route puts between the servers and the database, with its state during a run. */
interface Stage {
    /**
     * What leaves a stage, per second.
     *
     * @param passed the requests that go on to the database
     * @param refused the requests that fail here
     * @param keepsHotKey whether a hot key reaches the database
     */
    record Outflow(double passed, double refused, boolean keepsHotKey) {}

    /** Takes one step's requests, as a rate per second. */
    Outflow pass(double offered, Moment now, Run run);

    /** Called after {@link #pass} if the database has answered in time. */
    default void answered(Outflow outflow) {}
}
