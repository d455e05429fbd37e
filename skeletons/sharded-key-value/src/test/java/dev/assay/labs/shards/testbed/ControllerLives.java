package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Scenarios in which the controller c1 lives through outages, and through changes that other controllers make. */
public final class ControllerLives {
    private static final int MAX_CALLS = 12;
    private static final int COMEBACKS_PER_STATE = 8;
    private static final List<Outage> OUTAGES = List.of(
            new Outage(Outage.Scope.LINK, new Fault.Refused(), 8_000),
            new Outage(Outage.Scope.LINK, new Fault.LostReply(), 8_000),
            new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 140_000));

    /** What c1 does first. */
    private enum Job {
        INITIALIZE,
        CHANGE,
        RECOVER,
        QUERY,
        REFUSED_CHANGE
    }

    private final ShardedSystem system;
    private final Start start;
    private final int shard;
    private final Participant<Controller> subject;
    private final Participant<Controller> other;
    private int crashes;

    private ControllerLives(ShardedSystem system, Start start) {
        this.system = system;
        this.start = start;
        shard = start.shard();
        subject = system.controller("c1");
        other = system.controller("c2");
    }

    /** After each kind of job, c1 misses up to two changes and perhaps an unfinished one, and is then used again. */
    public static void comebacks(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<Consumer<ControllerLives>> cases = new ArrayList<>();
        List<Consumer<ControllerLives>> returns = new ArrayList<>(List.of(
                life -> life.subject.run("query", Controller::query),
                life -> life.move(life.subject),
                ControllerLives::proposeUsedNumbers,
                ControllerLives::changeDespiteCrash));
        for (String step : List.of("freeze", "install", "delete", "put config")) {
            returns.add(life -> life.recoverFromCrash(step));
        }
        for (Job job : Job.values()) {
            for (int missed : job == Job.CHANGE || job == Job.RECOVER ? List.of(0, 1, 2) : List.of(0, 1)) {
                returns.forEach(comeback -> cases.add(life -> life.comeBack(job, missed, comeback)));
            }
        }
        List<Consumer<ControllerLives>> inAnyState = List.copyOf(cases);
        // No shard moves, two groups swap shards, all shards rotate, or a new group takes everything.
        for (List<Integer> owners : List.of(
                ShardedSystem.FIRST.owners(),
                List.of(1, 2, 1, 2, 3, 3),
                List.of(2, 2, 3, 3, 1, 1),
                List.of(4, 4, 4, 4, 4, 4))) {
            for (String step : List.of("install", "put config")) {
                cases.add(life -> life.recoverChangeTo(owners, step));
            }
        }
        run(schedule, deployment, cases);
        for (Start start : StartingState.addedTo(schedule)) {
            RandomStream random =
                    schedule.fixedStream("comebacks " + start.next().text());
            run(schedule, deployment, start, Draw.shuffled(random, inAnyState).subList(0, COMEBACKS_PER_STATE));
        }
    }

    /** An outage begins at each call of c1. In some runs, others take over meanwhile, and the last of them crashes. */
    public static void outages(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<Consumer<ControllerLives>> cases = new ArrayList<>();
        for (Job job : List.of(Job.INITIALIZE, Job.CHANGE, Job.RECOVER)) {
            List<PortCall> calls = groupCalls(schedule, deployment, Start.oneMove(schedule), job).stream()
                    .limit(job == Job.INITIALIZE ? 1 : MAX_CALLS)
                    .toList();
            if (job == Job.CHANGE) {
                Outage minutes = new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 450_000);
                calls.stream().limit(1).forEach(call -> cases.add(life -> life.outlast(job, call.index(), minutes)));
            }
            for (PortCall call : calls) {
                OUTAGES.forEach(outage -> cases.add(life -> life.outlast(job, call.index(), outage)));
                if (job != Job.INITIALIZE) {
                    List.of(0, 1, 2).forEach(missed -> cases.add(life -> life.beOvertaken(job, call.index(), missed)));
                }
            }
        }
        run(schedule, deployment, cases);
        StartingState.addedTo(schedule).forEach(start -> outagesFrom(schedule, deployment, start));
        if (ShardedSystem.isRevised(schedule)) {
            int calls = schedule.size("failed calls", ShardedSystem.LONG_STREAK);
            run(
                    schedule,
                    deployment,
                    StartingState.GROUP_LEAVES.start(),
                    List.of(
                            life -> life.outlastStreak("install", calls),
                            life -> life.outlastStreak("delete", 1 + calls / 10)));
        }
    }

    /** The first and the last call of each kind meet different outages, which a recovery meets in the other order. */
    private static void outagesFrom(Schedule schedule, ShardedSystem.Deployment deployment, Start start) {
        List<Outage> both = List.of(OUTAGES.getFirst(), new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 35_000));
        List<Consumer<ControllerLives>> cases = new ArrayList<>();
        for (Job job : List.of(Job.INITIALIZE, Job.CHANGE, Job.RECOVER)) {
            List<PortCall> calls = groupCalls(schedule, deployment, start, job);
            if (job != Job.INITIALIZE && !calls.isEmpty()) {
                RandomStream random = schedule.fixedStream(
                        "overtaken " + job + " " + start.next().text());
                int call = Draw.from(random, calls).index();
                int missed = random.nextInt(3);
                cases.add(life -> life.beOvertaken(job, call, missed));
            }
            List<Outage> outages = job == Job.RECOVER ? both.reversed() : both;
            for (String step : List.of("freeze", "install", "delete")) {
                List<PortCall> alike = calls.stream()
                        .filter(call -> call.operation().startsWith(step))
                        .toList();
                if (!alike.isEmpty()) {
                    cases.add(life -> life.outlast(job, alike.getLast().index(), outages.getLast()));
                    if (job != Job.INITIALIZE) {
                        cases.add(life -> life.outlast(job, alike.getFirst().index(), outages.getFirst()));
                    }
                }
            }
        }
        run(schedule, deployment, start, cases);
    }

    private static List<PortCall> groupCalls(
            Schedule schedule, ShardedSystem.Deployment deployment, Start start, Job job) {
        List<PortCall> calls = new ArrayList<>();
        ShardedSystem.run(schedule, deployment, system -> {
            system.await(new ControllerLives(system, start).begin(job));
            calls.addAll(system.world().calls());
        });
        calls.removeIf(call -> !call.instance().equals("c1") || call.port().equals(ConfigurationStore.NAME));
        return calls;
    }

    /** Changes and recoveries follow up to 130 earlier changes, or move a shard with up to 1,100 keys. */
    public static void sizes(Schedule schedule, ShardedSystem.Deployment deployment) {
        List<Consumer<ControllerLives>> cases = new ArrayList<>();
        for (int missed : List.of(7, schedule.size("changes", 130))) {
            cases.add(life -> life.comeBack(Job.CHANGE, missed, same -> same.recoverFromCrash("install")));
        }
        for (Job job : List.of(Job.CHANGE, Job.RECOVER)) {
            for (int call : List.of(1, 2, 3)) {
                Consumer<ControllerLives> oversleeps = life -> life.oversleep(job, call);
                StartingState.draw(schedule, call, job == Job.CHANGE ? 0 : 1)
                        .ifPresentOrElse(
                                start -> run(schedule, deployment, start, List.of(oversleeps)),
                                () -> cases.add(oversleeps));
            }
        }
        for (int keys : List.of(40, schedule.size("keys", 1_100))) {
            cases.add(life -> life.moveKeys(keys));
        }
        run(schedule, deployment, cases);
    }

    private static void run(
            Schedule schedule, ShardedSystem.Deployment deployment, List<Consumer<ControllerLives>> cases) {
        Explorer.everyCase(
                schedule,
                cases,
                one -> ShardedSystem.run(
                        schedule,
                        deployment,
                        system -> one.accept(new ControllerLives(system, Start.oneMove(schedule)))));
    }

    private static void run(
            Schedule schedule,
            ShardedSystem.Deployment deployment,
            Start start,
            List<Consumer<ControllerLives>> cases) {
        cases.forEach(one -> Explorer.tryOne(
                schedule,
                () -> ShardedSystem.run(
                        schedule, deployment, system -> one.accept(new ControllerLives(system, start)))));
    }

    private Request<?> begin(Job job) {
        if (job != Job.INITIALIZE) {
            start.prepare(system);
        }
        if (job == Job.RECOVER || job == Job.REFUSED_CHANGE) {
            crashBefore("install");
        }
        return switch (job) {
            case INITIALIZE ->
                subject.begin(
                        "initialize",
                        controller -> controller.initialize(start.history().getFirst()));
            case CHANGE -> subject.begin("change", controller -> controller.change(next()));
            case RECOVER -> subject.begin("recover", Controller::recover);
            case QUERY ->
                subject.begin("recover and query", controller -> {
                    controller.recover();
                    controller.query();
                });
            case REFUSED_CHANGE -> propose(start.next().number());
        };
    }

    private void comeBack(Job job, int missed, Consumer<ControllerLives> comeback) {
        system.await(begin(job));
        takeOver(missed);
        int earlierCrashes = crashes;
        comeback.accept(this);
        Situation.OUTDATED_RECOVERY.reachedIf(missed > 0 && crashes > earlierCrashes);
        move(subject);
    }

    private void proposeUsedNumbers() {
        for (long number = 2; number <= system.published().number(); number++) {
            system.await(propose(number));
            system.requireSettled();
        }
    }

    private void changeDespiteCrash() {
        crashBefore("delete");
        system.await(propose(system.published().number() + 1));
        recover(subject);
    }

    private void recoverFromCrash(String step) {
        crashBefore(step);
        recover(subject);
    }

    private void recoverChangeTo(List<Integer> owners, String step) {
        system.initialize();
        other.failAt(step, new Fault.CrashBefore())
                .run("change", controller -> controller.change(new Configuration(2, owners)));
        recover(subject);
        move(subject);
    }

    private void outlast(Job job, int call, Outage outage) {
        Request<?> request = beginWithOutage(job, call, outage);
        system.awaitOutages(request);
        system.await(request);
        system.requireSettled();
        system.writeEveryShard();
        move(subject);
    }

    private void outlastStreak(String step, int calls) {
        Request<?> request = begin(Job.CHANGE);
        system.awaitLongStreak(
                request, call -> call.operation().startsWith(step) ? new Fault.Refused() : Faults.NONE, calls);
        system.await(request);
        subject.failAt(step, new Fault.Refused());
        move(subject);
    }

    private void beOvertaken(Job job, int call, int missed) {
        Request<?> request = beginWithOutage(job, call, new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 8_000));
        other.run("recover and change", controller -> {
            controller.recover();
            for (int made = 0; made < missed; made++) {
                controller.change(next());
            }
        });
        if (missed > 0) {
            crashBefore("install");
        }
        system.await(request);
        recover(subject);
        move(subject);
    }

    private Request<?> beginWithOutage(Job job, int call, Outage outage) {
        Request<?> request = begin(job);
        system.planOutage(made -> made.instance().equals("c1") && made.index() == call, outage);
        subject.failAt(call, Faults.NONE).awaitFaults(request);
        return request;
    }

    /** Pauses c1 while it reads or writes the plan. Others make many changes, and leave the last one unfinished. */
    private void oversleep(Job job, int call) {
        Request<?> request = begin(job);
        Fault.Pause pause = new Fault.Pause(3_600_000);
        subject.failAt(call, pause).awaitFaults(request);
        other.run("recover and change", controller -> {
            controller.recover();
            while (system.published().number() < 17 && controller.change(next())) {
                system.writeEveryShard();
            }
        });
        crashBefore("install");
        system.world().runFor(pause.millis());
        system.await(request);
        recover(subject);
        move(subject);
    }

    private void moveKeys(int count) {
        system.initialize();
        system.groups()
                .write(
                        IntStream.range(0, count)
                                .mapToObj(i -> ShardKeys.in(shard, "k" + i))
                                .toList(),
                        _ -> "v");
        for (String text : List.of("", " a=1, b:2;|\n")) {
            system.groups().write(List.of(ShardKeys.in(shard, text)), _ -> text);
        }
        subject.run("change", controller -> Changes.makeCheaply(system, subject, controller, next()));
        recoverFromCrash("install");
    }

    private void takeOver(int changes) {
        recover(other);
        for (int made = 0; made < changes; made++) {
            move(other);
        }
    }

    private void recover(Participant<Controller> process) {
        process.run("recover", Controller::recover);
        system.requireSettled();
        system.writeEveryShard();
    }

    private void move(Participant<Controller> process) {
        process.run("change", controller -> Changes.makeAlone(system, controller, next()));
    }

    private void crashBefore(String step) {
        crashes++;
        system.controller("c" + (2 + crashes))
                .failAt(step, new Fault.CrashBefore())
                .run("change", controller -> controller.change(next()));
    }

    /** Asks for owners that no other controller asks for. */
    private Request<?> propose(long number) {
        Configuration wanted = new Configuration(
                number, Changes.withOwner(ShardedSystem.FIRST, shard, 9).owners());
        return subject.begin("change to " + number, controller -> controller.change(wanted));
    }

    private Configuration next() {
        return start.awayOrBack(system.published());
    }
}
