package dev.assay.labs.payment.stress;

import dev.assay.labs.payment.testbed.History;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import java.util.ArrayList;
import java.util.List;

/** Random faults that concentrate on commits and on other calls whose outcome the gateway must handle. */
final class DenseFaults implements Faults {
    /** One pause ends within the lease, and the other lets another instance take over. */
    static final List<Fault> PAUSES = List.of(new Fault.Pause(3_000), new Fault.Pause(2 * History.ROUND_MILLIS));

    private static final List<Fault> FAILURES = List.of(
            new Fault.Refused(),
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.LostReply(),
            new Fault.LostReply(),
            new Fault.CrashAfter());

    private final Faults provider;
    private final Faults lookups;
    private final Faults decisive;
    private final Faults others;
    private final Faults pauses;
    private final Faults logPauses;
    private Runnable onDelay = () -> {};
    private boolean isActive;

    DenseFaults(Schedule schedule, int providerPermille, int storePermille, int pausePermille) {
        List<Fault> atProvider = new ArrayList<>(FAILURES);
        atProvider.addAll(List.of(new Fault.LateEffect(10_500), new Fault.LateEffect(40_000)));
        provider = Faults.sometimes(schedule, providerPermille, atProvider);
        // A lookup has no effect, so a crash reveals more than another lost reply.
        List<Fault> atLookup = new ArrayList<>(FAILURES);
        atLookup.set(atLookup.lastIndexOf(new Fault.LostReply()), new Fault.CrashBefore());
        lookups = Faults.sometimes(schedule, providerPermille / 2, atLookup);
        decisive = Faults.sometimes(schedule, storePermille, FAILURES);
        others = Faults.sometimes(schedule, storePermille / 10, FAILURES);
        pauses = Faults.sometimes(schedule.part("pauses"), pausePermille, PAUSES);
        logPauses = Faults.sometimes(schedule.part("pauses"), 3 * pausePermille, PAUSES);
    }

    /** Sets the action to run whenever a caller is about to be paused, or to wait for a reply that is lost. */
    void onDelay(Runnable action) {
        onDelay = action;
    }

    boolean isActive() {
        return isActive;
    }

    void start() {
        isActive = true;
    }

    void stop() {
        isActive = false;
    }

    boolean mayPause(PortCall call) {
        return isActive && !call.operation().startsWith("scan");
    }

    boolean isDecisive(PortCall call) {
        return mayPause(call)
                && (!call.operation().startsWith("tx ") || call.operation().equals("tx commit"));
    }

    @Override
    public Fault at(PortCall call) {
        Fault fault = isActive ? draw(call) : NONE;
        if (fault instanceof Fault.Pause || fault instanceof Fault.LostReply) {
            onDelay.run();
        }
        return fault;
    }

    private Fault draw(PortCall call) {
        Fault pause = mayPause(call) ? (call.port().equals("log") ? logPauses : pauses).at(call) : NONE;
        if (pause instanceof Fault.Pause) {
            return pause;
        }
        if (call.port().equals("payments") || call.port().equals("ledger")) {
            return (isDecisive(call) ? decisive : others).at(call);
        }
        return (call.operation().startsWith("find") ? lookups : provider).at(call);
    }
}
