package dev.assay.labs.filestorage.hidden;

import dev.assay.labs.filestorage.testbed.Folder;
import dev.assay.labs.filestorage.testbed.Line;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import java.util.List;

/** Faults of devices until a moment: what cannot happen to a device's own files and disk does not. */
final class Trouble implements Faults {
    private static final List<Fault> CRASHES = List.of(new Fault.CrashBefore(), new Fault.CrashAfter());
    private static final List<Fault> LOSSES = List.of(new Fault.LostRequest(), new Fault.LostReply());

    private final Faults crashes;
    private final Faults losses;
    private boolean isOver;

    Trouble(Schedule schedule, int crashPermille, int lossPermille) {
        crashes = Faults.sometimes(schedule.part("crashes"), crashPermille, CRASHES);
        losses = Faults.sometimes(schedule.part("losses"), lossPermille, LOSSES);
    }

    void end() {
        isOver = true;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public Fault at(PortCall call) {
        boolean isDevice = call.port().equals(Line.NAME)
                || call.port().equals(Folder.NAME)
                || call.port().equals("disk");
        if (isOver || !isDevice) {
            return NONE;
        }
        Fault crash = crashes.at(call);
        return crash != NONE || !call.port().equals(Line.NAME) ? crash : losses.at(call);
    }
}
