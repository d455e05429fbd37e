package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.NotificationChannel;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.NamespaceChanged;
import dev.assay.labs.filestorage.SyncEngine;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedNotifier;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A device with an agent, and an engine that only records when it is called. */
public final class Lounge {
    private final World world;
    private final SimulatedNotifier notifier;
    private final List<Long> began = new ArrayList<>();
    private final Request<?> run;
    private final boolean recordsInputs;
    private long takesMillis;
    private int failures;
    private boolean timesOut;
    private long entries;

    /** The agent starts when time first passes. */
    public Lounge(FileStorageSolution solution, Schedule schedule) {
        world = new World(Office.setup(solution, schedule));
        world.summarizeFailures();
        recordsInputs = schedule.isRevised("recorded notifications");
        notifier = new SimulatedNotifier(world, schedule, SimulatedNotifier.Quality.PERFECT);
        NotificationChannel channel = notifier.channel("device", Set.of(Cloud.NS));
        Instance device = world.instance("device");
        SyncEngine engine = () -> {
            began.add(world.nowMillis());
            if (recordsInputs) {
                world.note(() -> failures > 0 ? "begins a sync that fails" : "begins a sync");
            }
            if (takesMillis > 0) {
                device.time().sleep(takesMillis);
            }
            if (failures > 0) {
                failures--;
                throw timesOut ? new OutcomeUnknown("changes") : new Unavailable("changes");
            }
        };
        run = device.begin("run", () -> {
            solution.syncAgent(engine, channel, device.time()).run();
            return null;
        });
    }

    /** The world that the device is in. */
    public World world() {
        return world;
    }

    /** The notifier, to which the device listens as "device". */
    public SimulatedNotifier notifier() {
        return notifier;
    }

    /** From now on a synchronisation takes so long. */
    public void takes(long millis) {
        takesMillis = millis;
    }

    /** The engine's next calls fail. */
    public void fails(int times) {
        failures = times;
    }

    /** Whether a failing engine throws {@link OutcomeUnknown} instead of {@link Unavailable}. */
    public void timesOut(boolean isTimeout) {
        timesOut = isTimeout;
    }

    /** How many more calls of the engine will fail. */
    public int failures() {
        return failures;
    }

    /** The journal has a new entry, and the device is told so. */
    public void event() {
        event(1);
    }

    /** The same, and the device is told so several times. */
    public void event(int times) {
        entries++;
        if (recordsInputs) {
            world.outside("server", () -> "announces journal entry " + entries, () -> {});
        }
        for (int i = 0; i < times; i++) {
            notifier.deliver(Cloud.NS, new NamespaceChanged(Cloud.NS, entries));
        }
    }

    /** Lets time pass, and returns when synchronisations began meanwhile, in virtual milliseconds. */
    public List<Long> during(long millis) {
        long from = world.nowMillis();
        world.runFor(millis);
        Require.that(
                "agent",
                run.state() == Request.State.RUNNING,
                "The agent's run method ended; it must run forever.",
                "The agent's run() must loop forever, but it "
                        + (run.failure() == null
                                ? "returned"
                                : "threw " + run.failure().getClass().getSimpleName()) + ".");
        return began.stream().filter(at -> at >= from).toList();
    }

    /** The longest time without a synchronisation, from a time until now, in milliseconds. */
    public long longestGap(long fromMillis, List<Long> syncs) {
        long last = fromMillis;
        long longest = 0;
        for (long at : syncs) {
            longest = Math.max(longest, at - last);
            last = at;
        }
        return Math.max(longest, world.nowMillis() - last);
    }
}
