package dev.assay.labs.payment.testbed;

import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The faults to inject into a shop's port calls. The first rule that matches a call applies. */
public final class Trouble implements Faults {
    /** What a payment service provider can do: refuse, lose the request, lose the answer, and be late. */
    public static final List<Fault> PSP = List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(),
            new Fault.LateEffect(10_500), new Fault.LateEffect(13_000));
    /** What a database can do. */
    public static final List<Fault> STORE = List.of(new Fault.Refused(), new Fault.LostRequest(),
            new Fault.LostReply());

    private final Schedule schedule;
    private final List<Rule> rules = new ArrayList<>();
    private World world;

    private interface Rule {
        /** Null: another rule decides. */
        Fault at(PortCall call);
    }

    /** Creates a plan without faults. */
    public Trouble(Schedule schedule) {
        this.schedule = schedule.part("trouble");
    }

    void in(World now) {
        world = now;
    }

    long nowMillis() {
        return world.nowMillis();
    }

    /**
     * Injects one of these faults into a port's calls, with a probability of {@code permille} in 1,000.
     *
     * @param port {@code psp}, {@code payments}, {@code ledger} or {@code log}
     * @param untilMillis the virtual time at which the faults stop
     */
    public Trouble often(String port, int permille, List<Fault> kinds, long untilMillis) {
        Faults drawn = Faults.sometimes(schedule, permille, kinds);
        rules.add(call -> {
            Fault fault = call.port().equals(port) && world.nowMillis() < untilMillis ? drawn.at(call) : NONE;
            return fault instanceof Fault.None ? null : fault;
        });
        return this;
    }

    /** Adds the faults of a swarm. */
    public Trouble from(FaultSwarm swarm) {
        rules.add(call -> {
            Fault fault = swarm.at(call);
            return fault instanceof Fault.None ? null : fault;
        });
        return this;
    }

    /** Injects the fault into every call that matches the predicate. */
    public Trouble whenever(Predicate<PortCall> fits, Fault fault) {
        rules.add(call -> fits.test(call) ? fault : null);
        return this;
    }

    @Override
    public Fault at(PortCall call) {
        for (Rule rule : rules) {
            Fault fault = rule.at(call);
            if (fault != null) {
                return fault;
            }
        }
        return NONE;
    }
}
