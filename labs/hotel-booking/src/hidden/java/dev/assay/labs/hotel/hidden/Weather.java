package dev.assay.labs.hotel.hidden;

import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.SwitchedFaults;
import java.util.List;

/** Random faults at one port. */
final class Weather {
    private static final List<Fault> STORE =
            List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply());
    private static final List<Fault> PSP = List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(),
            new Fault.LateEffect(10_400), new Fault.LateEffect(12_900));

    private Weather() {}

    static SwitchedFaults atTheStore(Schedule schedule, int permille) {
        return at("store", Faults.sometimes(schedule, permille, STORE));
    }

    static SwitchedFaults atTheProvider(Schedule schedule, int permille) {
        return at("psp", Faults.sometimes(schedule, permille, PSP));
    }

    private static SwitchedFaults at(String port, Faults faults) {
        return new SwitchedFaults(call -> call.port().equals(port) ? faults.at(call) : Faults.NONE);
    }
}
