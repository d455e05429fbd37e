package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Request;
import java.util.List;

/** A call of the controller c1 fails, and c1 then pauses for a day. Others work meanwhile, and may crash. */
public final class Takeovers {
    private static final long DAY_MILLIS = 86_400_000;
    private static final List<String> STEPS = List.of("put", "put config", "freeze", "install", "delete", "get");

    private final ShardedSystem system;
    private final Start start;
    private final RandomStream random;
    private final Participant<Controller> subject;
    private int controllers = 1;

    private Takeovers(ShardedSystem system, Start start, RandomStream random) {
        this.system = system;
        this.start = start;
        this.random = random;
        subject = system.controller("c1");
    }

    /** Disturbs each kind of call in every starting state. All other choices are random. */
    public static void sweep(Schedule schedule, ShardedSystem.Deployment deployment) {
        int runs = 0;
        for (Start start : StartingState.all()) {
            for (String step : STEPS) {
                RandomStream random = schedule.stream("takeover", runs++);
                Explorer.tryOne(
                        schedule,
                        () -> ShardedSystem.run(
                                schedule, deployment, system -> new Takeovers(system, start, random).run(step)));
            }
        }
    }

    private void run(String step) {
        start.prepare(system, random.chance(500) ? subject : another(), () -> {});
        boolean followsCrash = random.chance(300);
        if (followsCrash) {
            system.await(change(doomed(), start.next()));
        }
        Request<?> request = followsCrash && random.chance(600)
                ? subject.begin("recover", Controller::recover)
                : change(subject, start.next());
        subject.failAt(step, Draw.from(random, ShardedSystem.LOSSES)).awaitFaults(request);
        subject.failAt(Draw.oneOf(random, 0, 0, 1, 1, 2, 4), new Fault.Pause(DAY_MILLIS))
                .awaitFaults(request);
        if (random.chance(500)) {
            system.world().runFor(DAY_MILLIS / 2);
        }
        for (int jobs = random.nextInt(4); jobs >= 0; jobs--) {
            work(random.chance(jobs == 0 ? 600 : 150) ? doomed() : another());
        }
        if (random.chance(300)) {
            subject.failAt(random.nextInt(3), Draw.from(random, ShardedSystem.LOSSES));
        }
        system.world().runFor(DAY_MILLIS);
        system.await(request);
        if (random.chance(500)) {
            work(subject);
        }
        Participant<Controller> last = random.chance(500) ? subject : another();
        system.world().runFor(ShardedSystem.LATEST_MILLIS);
        last.run("recover", Controller::recover);
        system.writeEveryShard();
        system.await(change(subject, start.awayOrBack(system.published())));
    }

    /** May recover, and then queries, or asks for the next change, a rival of it, or the first change again. */
    private void work(Participant<Controller> process) {
        if (random.chance(500)) {
            Request<?> recovery = process.begin("recover", Controller::recover);
            system.await(recovery);
            if (!recovery.isAnswered()) {
                return;
            }
        }
        if (system.configurations().isAtRest()) {
            system.writeEveryShard();
        }
        Configuration now = system.published();
        system.await(
                switch (random.nextInt(7)) {
                    case 0 -> process.begin("query", Controller::query);
                    case 1 -> change(process, start.next());
                    case 2 -> change(process, new Configuration(now.number() + 1, now.owners()));
                    case 3, 4 ->
                        change(process, Changes.withOwner(now, start.shard(), now.owner(start.shard()) == 8 ? 9 : 8));
                    default -> change(process, start.awayOrBack(now));
                });
    }

    private static Request<?> change(Participant<Controller> process, Configuration next) {
        return process.begin("change to " + next.text(), controller -> controller.change(next));
    }

    private Participant<Controller> another() {
        controllers++;
        return system.controller("c" + controllers);
    }

    private Participant<Controller> doomed() {
        return another().failAt(Draw.from(random, STEPS.subList(0, STEPS.indexOf("get"))), new Fault.CrashAfter());
    }
}
