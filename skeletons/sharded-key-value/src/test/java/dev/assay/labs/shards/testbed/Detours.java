package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One operation of a clerk meets an obstacle at the shard's owner, and another one after the configuration has changed. */
public final class Detours {
    /** {@link Faults#NONE} stands for a group that answers, but has frozen the shard. */
    private static final List<Fault> OBSTACLES = List.of(
            Faults.NONE, new Fault.Refused(), new Fault.LostReply(), new Fault.LateEffect(ShardedSystem.LATEST_MILLIS));

    private static final int FIRST_UNUSED_GROUP = 21;

    /** When the clerk was last used. */
    private enum LastUse {
        NEVER,
        CURRENT_CONFIGURATION,
        FIRST_CONFIGURATION
    }

    private final ShardedSystem system;
    private final Start start;
    private final RandomStream random;
    private final String key;
    private final Participant<KeyValues> client;
    private final Participant<KeyValues> rival;
    private final Participant<Controller> mover;
    private final Map<String, Fault> outages = new HashMap<>();
    private boolean isChanging;
    private int crashes;

    private Detours(ShardedSystem system, Start start, RandomStream random) {
        this.system = system;
        this.start = start;
        this.random = random;
        key = ShardKeys.in(start.shard(), "k");
        client = system.client("a");
        rival = system.client("b");
        mover = system.controller("c1");
    }

    /** Tries every pair of obstacles in every starting state, with a read and with a write. */
    public static void sweep(Schedule schedule, ShardedSystem.Deployment deployment) {
        int runs = 0;
        for (Start start : StartingState.all()) {
            for (Fault first : OBSTACLES) {
                for (Fault second : OBSTACLES) {
                    for (boolean writes : List.of(false, true)) {
                        RandomStream random = schedule.stream("detour", runs++);
                        Explorer.tryOne(
                                schedule,
                                () -> ShardedSystem.run(
                                        schedule,
                                        deployment,
                                        system -> new Detours(system, start, random).run(first, second, writes)));
                    }
                }
            }
        }
    }

    /** Moves a shard through several unreachable groups during one operation. The starting states take turns. */
    public static void sweepChases(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<Start> starts = StartingState.all();
        int runs = 0;
        for (int moves : List.of(2, 3, 6)) {
            for (Fault outage : ShardedSystem.OUTAGES) {
                for (boolean isRedirected : List.of(false, true)) {
                    for (boolean writes : List.of(false, true)) {
                        Start start = starts.get((runs + moves) % starts.size());
                        RandomStream random = schedule.stream("chase", runs++);
                        Explorer.tryOne(
                                schedule,
                                () -> ShardedSystem.run(
                                        schedule,
                                        deployment,
                                        system -> new Detours(system, start, random)
                                                .chase(moves, outage, isRedirected, writes)));
                    }
                }
            }
        }
    }

    /**
     * The last group that the shard leaves never answers. The clerk is not paused, because a paused call gets through.
     *
     * @param isRedirected whether the earlier groups answer again once the shard has left them
     */
    private void chase(int moves, Fault outage, boolean isRedirected, boolean writes) {
        start.prepare(system, mover, () -> {});
        readIf(random.chance(750));
        applyOutages();
        outages.put(owner(), outage);
        Request<?> request = begin(writes, 0);
        for (int move = 1; move <= moves; move++) {
            int calls = client.calls() + Draw.oneOf(random, 4, 9, 24);
            system.await(request, () -> client.calls() >= calls);
            String former = owner();
            int group = FIRST_UNUSED_GROUP + move - 1;
            outages.put(ObservedGroups.name(group), outage);
            Configuration next = Changes.withOwner(system.published(), start.shard(), group);
            mover.run("change to " + next.text(), controller -> controller.change(next));
            if (isRedirected && move < moves) {
                outages.remove(former);
            }
        }
        finish(request);
    }

    private void run(Fault first, Fault second, boolean writes) {
        LastUse lastUse = Draw.oneOf(random, LastUse.values());
        start.prepare(system, mover, () -> readIf(lastUse == LastUse.FIRST_CONFIGURATION));
        int version = random.nextInt(2);
        if (version > 0) {
            rival.run("put", clerk -> clerk.put(key, "red", 0));
        }
        readIf(lastUse == LastUse.CURRENT_CONFIGURATION);
        applyOutages();
        obstruct(first);
        int over = Draw.oneOf(random, version, version, 0, version + 1);
        Request<?> request = begin(writes, over);
        letRetry(request);
        move();
        obstruct(second);
        letRetry(request);
        if (isChanging || random.chance(500)) {
            move();
        }
        finish(request);
    }

    private void applyOutages() {
        system.setNetwork(
                call -> call.instance().equals("a") ? outages.getOrDefault(call.port(), Faults.NONE) : Faults.NONE);
    }

    private Request<?> begin(boolean writes, int over) {
        return writes
                ? client.begin("put over version " + over, clerk -> clerk.put(key, "red", over))
                : client.begin("get", clerk -> clerk.get(key));
    }

    /** The operation must end as soon as the current owner answers. */
    private void finish(Request<?> request) {
        outages.remove(owner());
        system.await(request);
        outages.clear();
        useAgain();
    }

    private void readIf(boolean reads) {
        if (reads) {
            client.run("get", clerk -> clerk.get(key));
        }
    }

    private void obstruct(Fault obstacle) {
        outages.put(owner(), obstacle);
        isChanging = obstacle.equals(Faults.NONE);
        if (isChanging) {
            crashes++;
            change(system.controller("c" + (1 + crashes))
                    .failAt("freeze shard " + start.shard(), new Fault.CrashAfter()));
        }
    }

    /** Lets the clerk make some calls, and then pauses it for long enough to change the configuration. */
    private void letRetry(Request<?> request) {
        client.failAt(Draw.oneOf(random, 1, 2, 3, 6, 9, 24), new Fault.Pause(700))
                .awaitFaults(request);
    }

    private void move() {
        if (isChanging) {
            mover.run("recover", Controller::recover);
        } else {
            change(mover);
        }
        if (random.chance(250)) {
            rival.run("get and put", this::increment);
        }
    }

    private void change(Participant<Controller> process) {
        Configuration next = start.awayOrBack(system.published());
        process.run("change to " + next.text(), controller -> controller.change(next));
    }

    /** Nothing of the operation may affect later ones, on this key or on another. */
    private void useAgain() {
        rival.run("get and put", this::increment);
        String other = ShardKeys.in(random.nextInt(Configuration.SHARDS), "other");
        if (random.chance(500)) {
            client.failAt("put", new Fault.Refused());
        }
        client.run("further operations", clerk -> {
            clerk.put(key, "red", 0);
            clerk.put(other, "blue", 0);
            clerk.get(other);
            increment(clerk);
        });
    }

    private String owner() {
        return ObservedGroups.name(system.published().owner(start.shard()));
    }

    private void increment(KeyValues clerk) {
        clerk.put(key, Draw.oneOf(random, "red", "blue"), clerk.get(key).version());
    }
}
