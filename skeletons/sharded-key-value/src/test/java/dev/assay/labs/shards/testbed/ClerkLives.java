package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Scenarios in which one operation of a clerk is interrupted, while its shard moves on or back. The clerk has used the
 * key before, and uses it again after the shard has returned to its first owner.
 */
public final class ClerkLives {
    private static final Fault PAUSE = new Fault.Pause(700);
    private static final Fault REFUSED = new Fault.Refused();

    /** What happens to the shard. */
    private enum Event {
        NOTHING,
        MOVE_ON,
        MOVE_BACK,
        FREEZE
    }

    private final ShardedSystem system;
    private final Start start;
    private final int shard;
    private final String key;
    private final Participant<KeyValues> client;
    private final Participant<KeyValues> rival;
    private final Participant<Controller> mover;
    private int previousOwner;
    private int crashes;

    private ClerkLives(ShardedSystem system, Start start) {
        this.system = system;
        this.start = start;
        shard = start.shard();
        key = ShardKeys.in(shard, "k");
        start.prepare(system);
        previousOwner = owner();
        client = system.client("a");
        rival = system.client("b");
        mover = system.controller("c1");
        client.run("get and put", this::increment);
        rival.run("get and put", this::increment);
    }

    /** Tries every sequence of three events: before an operation, and during pauses before its second and third call. */
    public static void pauses(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<BiConsumer<ClerkLives, Boolean>> cases = new ArrayList<>();
        for (Event second : Event.values()) {
            for (Event third : Event.values()) {
                List<Event> events = List.of(second, third);
                cases.add((life, writes) -> life.interrupt(writes, Event.MOVE_ON, Faults.NONE, events));
                cases.add((life, writes) -> life.interrupt(writes, Event.MOVE_ON, REFUSED, events));
                cases.add((life, writes) -> life.interrupt(writes, Event.FREEZE, Faults.NONE, events));
                cases.add((life, writes) -> life.interrupt(writes, Event.NOTHING, new Fault.LostReply(), events));
            }
        }
        List<Event> chase = Collections.nCopies(schedule.size("moves", 70), Event.MOVE_ON);
        cases.add((life, writes) -> life.interrupt(writes, Event.NOTHING, new Fault.LostReply(), chase));
        run(schedule, deployment, cases);
    }

    /** After a first attempt that may have had an effect, the owner is away for long, and the shard may then leave it. */
    public static void outages(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<BiConsumer<ClerkLives, Boolean>> cases = new ArrayList<>();
        Outage refusals = new Outage(Outage.Scope.LINK, REFUSED, 8_000);
        Outage silence = new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 140_000);
        for (Event event : List.of(Event.NOTHING, Event.MOVE_ON)) {
            for (Fault first :
                    List.of(REFUSED, new Fault.LostReply(), new Fault.LateEffect(ShardedSystem.LATEST_MILLIS))) {
                cases.add((life, writes) -> life.outlast(writes, first, refusals, event));
            }
            cases.add((life, writes) -> life.outlast(writes, silence.fault(), silence, event));
        }
        cases.add(ClerkLives::outlastFreeze);
        cases.add((life, _) -> life.repeatWrite());
        if (ShardedSystem.isRevised(schedule)) {
            cases.add((life, _) -> life.writeTooEarly());
            // An attempt is usually two calls, because the clerk also reads the configuration.
            int calls = schedule.size("failed calls", 2 * ShardedSystem.LONG_STREAK);
            cases.add((life, writes) -> life.outlastStreak(writes, calls));
        }
        run(schedule, deployment, cases);
    }

    /** Runs each case with a read and with a write. The cases take the starting states in turn. */
    private static void run(
            Schedule schedule, ShardedSystem.Deployment deployment, List<BiConsumer<ClerkLives, Boolean>> cases) {
        List<Start> starts = StartingState.addedTo(schedule);
        for (boolean writes : List.of(false, true)) {
            Explorer.everyCase(
                    schedule,
                    cases,
                    one -> ShardedSystem.run(schedule, deployment, system -> {
                        Start start = starts.isEmpty()
                                ? Start.oneMove(schedule)
                                : starts.get(
                                        (cases.indexOf(one) + schedule.choose(starts.size(), "state", writes ? 1 : 0))
                                                % starts.size());
                        ClerkLives life = new ClerkLives(system, start);
                        one.accept(life, writes);
                        life.useAgain();
                    }));
        }
    }

    private void interrupt(boolean writes, Event before, Fault first, List<Event> events) {
        happen(before);
        Request<?> request = begin(writes, first);
        for (Event event : events) {
            client.failAt(0, PAUSE).awaitFaults(request);
            happen(event);
        }
        client.failAt(0, Faults.NONE).awaitFaults(request);
    }

    private void outlast(boolean writes, Fault first, Outage outage, Event event) {
        String group = ObservedGroups.name(owner());
        Predicate<PortCall> isOnLink =
                call -> call.instance().equals("a") && call.port().equals(group);
        Request<?> request = begin(writes, first);
        system.planOutage(isOnLink, outage);
        system.await(request, () -> system.world().outages().remainingMillis() > 0);
        system.awaitOutages(request);
        if (event == Event.MOVE_ON) {
            system.setNetwork(call -> isOnLink.test(call) ? outage.fault() : Faults.NONE);
        }
        happen(event);
        rival.run("get and put", this::increment);
    }

    /** A read waits for a frozen shard, and a write for a group that refuses calls. */
    private void outlastStreak(boolean writes, int calls) {
        happen(Event.FREEZE);
        Faults refusals = ShardedSystem.outageOf(owner(), REFUSED);
        system.awaitLongStreak(begin(writes, Faults.NONE), writes ? refusals : Faults.none(), calls);
    }

    private void outlastFreeze(boolean writes) {
        interrupt(writes, Event.NOTHING, new Fault.LostReply(), List.of(Event.FREEZE));
        system.world().runFor(60_000);
        Fault.Pause days = new Fault.Pause(200_000_000);
        client.failAt(0, days);
        system.world().runFor(days.millis() + 5_000);
        client.cancelFaults();
    }

    /** The same write comes too early, at the right version, and too late. */
    private void repeatWrite() {
        client.run("put", clerk -> clerk.put(key, "", 3));
        rival.run("get and put", this::increment);
        client.run("put", clerk -> clerk.put(key, "", 3));
        client.run("put", clerk -> clerk.put(key, "", 3));
    }

    /** A write is refused, and the key reaches its version before the first attempt arrives. */
    private void writeTooEarly() {
        client.failAt("put", new Fault.LateEffect(ShardedSystem.LATEST_MILLIS))
                .run("put", clerk -> clerk.put(key, "early", 3));
        rival.run("get and put", this::increment);
        system.world().runFor(ShardedSystem.LATEST_MILLIS);
    }

    /** Begins the operation, and lets time pass until it has made its first attempt. */
    private Request<?> begin(boolean writes, Fault first) {
        Request<?> request = writes
                ? client.begin("put", clerk -> clerk.put(key, "red", 2))
                : client.begin("get", clerk -> clerk.get(key));
        client.failAt((writes ? "put " : "get ") + key, first).awaitFaults(request);
        return request;
    }

    private void useAgain() {
        mover.run("recover", Controller::recover);
        system.awaitAll();
        system.setNetwork(Faults.none());
        rival.run("get and put", this::increment);
        client.run("get and put", this::increment);
        moveTo(mover, start.current().owner(shard));
        client.run("put over an old version", clerk -> clerk.put(key, "late", 1));
    }

    private void happen(Event event) {
        if (event == Event.NOTHING) {
            return;
        }
        mover.run("recover", Controller::recover);
        Participant<Controller> process = mover;
        if (event == Event.FREEZE) {
            crashes++;
            process = system.controller("c" + (1 + crashes)).failAt("freeze", new Fault.CrashAfter());
        }
        moveTo(process, event == Event.MOVE_BACK ? previousOwner : owner() % 3 + 1);
    }

    private void moveTo(Participant<Controller> process, int group) {
        previousOwner = owner();
        Configuration next = Changes.withOwner(system.published(), shard, group);
        process.run("change to " + next.text(), controller -> controller.change(next));
    }

    private int owner() {
        return system.published().owner(shard);
    }

    private void increment(KeyValues clerk) {
        long version = clerk.get(key).version();
        clerk.put(key, "v" + (version + 1), version);
    }
}
