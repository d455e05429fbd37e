package dev.assay.labs.shards.stress;

import dev.assay.exam.Require;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.testbed.Changes;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.RetryPace;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.Start;
import dev.assay.labs.shards.testbed.StartingState;
import dev.assay.simulator.ActorPool;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Controllers recover, change and query while they lose calls, die, or are paused while a rival works. */
final class RandomControllers {
    private static final int ROUNDS = 3;

    private final ShardedSystem system;
    private final Schedule schedule;
    private final List<Request<?>> jobs = new ArrayList<>();
    private final Supplier<Participant<Controller>> source;
    private final List<Participant<Controller>> controllers = new ArrayList<>();
    /** Empty in the runs that start from random owners. */
    private final Optional<Start> start;

    private boolean isNextNumberWanted;

    /** Gives each job to a new controller, or to one from a pool of long-lived ones. */
    RandomControllers(ShardedSystem system, Schedule schedule, boolean isPooled) {
        this.system = system;
        this.schedule = schedule;
        start = StartingState.draw(schedule)
                .filter(_ -> schedule.stream("uses starting state").chance(600));
        if (isPooled) {
            ActorPool<Participant<Controller>> pool = new ActorPool<>(2, _ -> create(), Participant::isAvailable);
            RandomStream random = schedule.stream("pool");
            source = () -> pool.next(random);
        } else {
            source = this::create;
        }
    }

    void run() {
        RandomStream random = schedule.stream("first");
        Participant<Controller> first = next();
        Configuration initial = start.map(drawn -> drawn.history().getFirst())
                .orElseGet(() -> withRandomOwners(1, ShardedSystem.FIRST, random));
        Request<?> initializing = first.begin("initialize", controller -> controller.initialize(initial));
        int trouble = schedule.choose(15, "trouble in initialize");
        if (trouble > 7) {
            first.failAt(random.nextInt(8), Draw.from(random, ShardedSystem.LOSSES));
        } else if (trouble == 1) {
            Fault outage = Draw.from(random, ShardedSystem.OUTAGES);
            RetryPace.watch(system, ShardedSystem.outageOf(initial.owner(0), outage), initializing);
        }
        system.await(initializing);
        system.requireSettled();
        if (random.chance(700)) { // Otherwise shards move without keys.
            system.writeEveryShard();
        }
        start.ifPresent(this::publishHistory);
        for (int round = 0; round < ROUNDS; round++) {
            controllers.forEach(Participant::cancelFaults);
            RandomStream choices = schedule.stream("round", round);
            switch (schedule.choose(8, "round", round)) {
                case 0 -> {}
                case 1 -> workUndisturbed(choices);
                case 2 -> waitForGroup(choices);
                default -> compete(choices);
            }
        }
    }

    private void publishHistory(Start drawn) {
        controllers.forEach(Participant::cancelFaults);
        for (Configuration one : drawn.history().subList(1, drawn.history().size())) {
            next().run("change to " + one.text(), controller -> controller.change(one));
        }
    }

    /** Half of the competing changes make or undo the change of the starting state. */
    private Configuration successor(Configuration now, RandomStream random) {
        return start.filter(_ -> random.chance(500))
                .map(drawn -> drawn.awayOrBack(now))
                .orElseGet(() -> withRandomOwners(now.number() + 1, now, random));
    }

    private Participant<Controller> next() {
        return source.get();
    }

    private Participant<Controller> create() {
        controllers.add(system.controller("c" + (controllers.size() + 1)));
        return controllers.getLast();
    }

    private void workUndisturbed(RandomStream random) {
        Participant<Controller> process = next();
        process.run("several changes", controller -> {
            for (int count = Draw.scaled(random, 1, 10); count > 0; count--) {
                Configuration now = system.published();
                if (random.chance(300)) {
                    controller.change(withRandomOwners(now.number() + Draw.oneOf(random, 0, 2), now, random));
                    system.requireSettled();
                }
                Changes.makeCheaply(system, process, controller, withRandomOwners(now.number() + 1, now, random));
            }
        });
    }

    /** A shard moves from or to a group that is away, in a change or in its recovery. */
    private void waitForGroup(RandomStream random) {
        Configuration now = system.published();
        int shard = random.nextInt(Configuration.SHARDS);
        Configuration next = RandomClerks.withShardMoved(now, shard);
        Consumer<Controller> job = controller -> controller.change(next);
        int away = Draw.oneOf(random, now, next).owner(shard);
        if (random.chance(500)) {
            next().failAt("freeze", new Fault.CrashAfter()).run("change", job);
            job = Controller::recover;
            away = next.owner(shard);
        }
        Faults outage = ShardedSystem.outageOf(away, Draw.from(random, ShardedSystem.OUTAGES));
        RetryPace.watch(system, outage, next().begin("wait for a group", job));
        system.awaitAll();
        system.requireSettled();
    }

    @SuppressWarnings("ReturnValueIgnored") // called for its effect
    private void compete(RandomStream random) {
        long number = system.published().number() + 1;
        jobs.clear();
        isNextNumberWanted = false;
        for (int count = 1 + random.nextInt(2); count > 0; count--) {
            Participant<Controller> process = next();
            int call = drawCall(random);
            RandomStream ofRival = RandomStream.of(random.nextBits(), "rival");
            Supplier<Request<?>> rival = () -> {
                Participant<Controller> other = next();
                if (ofRival.chance(400)) {
                    other.failAt(drawCall(ofRival), drawFault(ofRival));
                }
                return begin(other, ofRival, number);
            };
            switch (random.nextInt(3)) {
                case 0 -> process.failAt(call, drawFault(random));
                case 1 -> process.failAt(call, drawFault(random), rival::get);
                default -> process.failAt(call, ShardedSystem.standStillDuring(rival));
            }
            begin(process, RandomStream.of(random.nextBits(), "job"), number);
            system.awaitAll();
        }
        system.world().runFor(ShardedSystem.LATEST_MILLIS);
        if (isNextNumberWanted && jobs.stream().allMatch(Request::isAnswered)) {
            Require.that(
                    "change",
                    system.published().number() >= number,
                    "Changes competed for the next number and no controller died, but none of them was published.");
        }
        next().run("recover", Controller::recover);
        system.requireSettled();
        system.writeEveryShard();
    }

    private Request<?> begin(Participant<Controller> process, RandomStream random, long nextNumber) {
        Request<?> job = process.begin("recover, change and query", controller -> {
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                if (random.chance(500)) {
                    controller.recover();
                }
                if (random.chance(750)) {
                    Configuration now = system.published();
                    isNextNumberWanted |= now.number() + 1 == nextNumber;
                    controller.change(successor(now, random));
                }
                if (random.chance(400)) {
                    controller.query();
                }
            }
        });
        jobs.add(job);
        return job;
    }

    /** Early calls are more likely, because that is where a controller reads and claims. */
    private static int drawCall(RandomStream random) {
        return random.nextInt(Draw.oneOf(random, 4, 8, 16, 30));
    }

    private static Fault drawFault(RandomStream random) {
        return random.chance(600)
                ? Draw.from(random, ShardedSystem.LOSSES)
                : Draw.oneOf(random, new Fault.CrashBefore(), new Fault.CrashAfter());
    }

    private static Configuration withRandomOwners(long number, Configuration now, RandomStream random) {
        List<Integer> owners = new ArrayList<>(now.owners());
        owners.replaceAll(owner -> random.chance(300) ? Draw.oneOf(random, 1, 2, 3, 1_000, Integer.MAX_VALUE) : owner);
        // Parsing makes new Integer objects, as reading from the store does.
        return Configuration.parse(new Configuration(number, owners).text());
    }
}
