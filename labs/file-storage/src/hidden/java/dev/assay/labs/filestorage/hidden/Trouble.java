package dev.assay.labs.filestorage.hidden;

import dev.assay.labs.filestorage.testbed.Folder;
import dev.assay.labs.filestorage.testbed.Line;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SwitchedFaults;
import java.util.List;

/** Faults of devices: what cannot happen to a device's own files and disk does not. */
final class Trouble {
    private static final List<Fault> CRASHES = List.of(new Fault.CrashBefore(), new Fault.CrashAfter());
    private static final List<Fault> LOSSES = List.of(new Fault.LostRequest(), new Fault.LostReply());

    private Trouble() {}

    static SwitchedFaults of(Schedule schedule, int crashPermille, int lossPermille) {
        Faults crashes = Faults.sometimes(schedule.part("crashes"), crashPermille, CRASHES);
        Faults losses = Faults.sometimes(schedule.part("losses"), lossPermille, LOSSES);
        return new SwitchedFaults(call -> {
            boolean isLine = call.port().equals(Line.NAME);
            if (!isLine && !call.port().equals(Folder.NAME) && !call.port().equals("disk")) {
                return Faults.NONE;
            }
            Fault crash = crashes.at(call);
            return isLine && crash instanceof Fault.None ? losses.at(call) : crash;
        });
    }
}
