package dev.assay.labs.keyvalue.testbed;

import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/** Makes the next calls of the client {@code a} fail in a given order. Use one object for each world. */
public final class FailedAttempts implements Faults {
    private static final List<Fault> KINDS =
            List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(), new Fault.LateEffect(1_000));

    private final Deque<Fault> coming = new ArrayDeque<>();
    private boolean expectsWrite;
    private boolean sparesReads;

    /** Every failure by itself, and followed by one or by 35 failures of each kind. Also a first timeout that comes late. */
    public static List<List<Fault>> combinations() {
        List<List<Fault>> all = new ArrayList<>();
        KINDS.forEach(first -> all.add(List.of(first)));
        KINDS.forEach(first -> KINDS.forEach(second -> all.add(List.of(first, second))));
        Outage.FAULTS.forEach(first -> Outage.FAULTS.forEach(rest -> all.add(streak(first, rest, 35))));
        all.add(streak(new Fault.LostReply(), new Fault.Refused(), 130).reversed());
        return all;
    }

    /** A lost reply, followed by over 1,000 refusals or by over five minutes of timeouts. */
    public static List<List<Fault>> outages() {
        return List.of(
                streak(new Fault.LostReply(), new Fault.Refused(), 1_100),
                streak(new Fault.LostReply(), new Fault.LostRequest(), 1_550));
    }

    /** Each kind of failure by itself. */
    public static List<List<Fault>> singles() {
        return KINDS.stream().map(List::of).toList();
    }

    /** A lost reply, followed by over 10,000 timeouts, which take more than half an hour. */
    public static List<Fault> longestOutage() {
        return streak(new Fault.LostReply(), new Fault.LostRequest(), 10_100);
    }

    private static List<Fault> streak(Fault first, Fault rest, int length) {
        List<Fault> faults = new ArrayList<>(Collections.nCopies(length, rest));
        faults.addFirst(first);
        return faults;
    }

    /** Ample time for these failures and a few more operations, even with the longest permitted sleeps. */
    public static long deadlineMillis(List<Fault> faults) {
        return 60_000 + 2_000L * faults.size();
    }

    /** Injects one of these faults into each of the next calls. */
    public void inject(List<Fault> faults) {
        coming.addAll(faults);
        expectsWrite = false;
        sparesReads = false;
    }

    /** Like {@link #inject}, before a put. If the clerk begins with a read, its reads do not use up the faults. */
    public void injectIntoPut(List<Fault> faults) {
        inject(faults);
        expectsWrite = true;
    }

    @Override
    public Fault at(PortCall call) {
        if (!call.instance().equals("a") || coming.isEmpty()) {
            return NONE;
        }
        boolean isRead = call.operation().startsWith("get ");
        sparesReads |= expectsWrite && isRead;
        expectsWrite = false;
        return sparesReads && isRead ? NONE : coming.remove();
    }
}
