package dev.assay.labs.keyvalue.testbed;

import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;

/** The first attempt of a write arrives just before the second one, after whatever the clerk has read in between. */
public final class LateAttempt {
    private static final long MAX_DELAY_MILLIS = 1_000;

    private final World world;
    private final Fault fault;
    private int attempts;
    private long firstAttemptMillis;
    private long lastCallMillis;
    private boolean hasOverslept;

    private LateAttempt(World.Setup setup, Fault fault) {
        this.fault = fault;
        world = new World(setup.withLatency(Latency.millis(5, 5)).withFaults(this::faultAt));
    }

    /** Runs a write twice: first with a lost attempt, to learn when the clerk retries, and then with a late one. */
    public static void run(Schedule schedule, KeyValueSolution servers, KeyValueSolution clerks) {
        if (!schedule.includes("attempt just before its retry")) {
            return;
        }
        World.Setup setup = KeyValueSystem.setup(clerks, schedule);
        Explorer.tryOne(schedule, () -> {
            LateAttempt lost = new LateAttempt(setup, new Fault.LostRequest());
            lost.write(schedule, servers, clerks);
            try {
                new LateAttempt(setup, new Fault.LateEffect(lost.delayMillis())).write(schedule, servers, clerks);
            } catch (Violation violation) {
                throw violation.withHint("An attempt that timed out can arrive just before the next one, even if a read"
                        + " in between found the key unchanged. A refusal then means MAYBE.");
            }
        });
    }

    private void write(Schedule schedule, KeyValueSolution servers, KeyValueSolution clerks) {
        KeyValueSystem system = new KeyValueSystem(world, schedule, servers, clerks);
        system.client("a").begin("a write", client -> client.store().put("k", "one", 0));
        system.await(60_000);
    }

    /** The contract limits the delay only for a clerk that keeps to the longest pause. */
    private long delayMillis() {
        long untilRetryMillis = lastCallMillis - firstAttemptMillis;
        return hasOverslept ? untilRetryMillis : Math.min(untilRetryMillis, MAX_DELAY_MILLIS);
    }

    private Fault faultAt(PortCall call) {
        long nowMillis = world.nowMillis();
        if (attempts == 1) {
            hasOverslept |= nowMillis - lastCallMillis > StoreCalls.TIMEOUT_MILLIS + Pacing.MAX_PAUSE_MILLIS;
            lastCallMillis = nowMillis;
        }
        if (call.operation().startsWith("put ") && attempts++ == 0) {
            firstAttemptMillis = nowMillis;
            lastCallMillis = nowMillis;
            return fault;
        }
        return Faults.NONE;
    }
}
