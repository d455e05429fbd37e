package dev.assay.labs.shards.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.Changes;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.RetryPace;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.Start;
import dev.assay.labs.shards.testbed.StartingState;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Controllers of the submission, on the reference's groups. */
@Part(id = "C", title = "Controllers")
final class ControllerChecks {
    private static final Start START = Start.firstChange(Reconfigurations.SECOND);

    /** What a controller can be doing when it is interrupted. */
    private static List<BiConsumer<ShardedSystem, Participant<Controller>>> jobs(Start start) {
        return List.of(changing(start), recovering(start));
    }

    private static BiConsumer<ShardedSystem, Participant<Controller>> changing(Start start) {
        return (system, subject) -> {
            start.prepare(system);
            subject.run("change to " + start.next().number(), controller -> controller.change(start.next()));
        };
    }

    private static BiConsumer<ShardedSystem, Participant<Controller>> recovering(Start start) {
        return (system, subject) -> {
            changing(start).accept(system, system.controller("c0").failAt("freeze", new Fault.CrashAfter()));
            subject.run("recover", Controller::recover);
        };
    }

    private static void goOn(ShardedSystem system, Participant<Controller> successor) {
        successor.run("query, recover, change", controller -> {
            controller.query();
            Reconfigurations.takeOver(system, controller, 1);
        });
    }

    @Test
    @Check(
            id = "C1",
            title = "Groups join and leave, and nothing goes wrong",
            points = 4,
            hint = "Call only the old and the new owner of each shard that moves. Compare Integers with equals.",
            hintFor = {"calls"})
    void undisturbedChanges(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.run(system -> {
            Participant<Controller> subject = system.controller("c1");
            subject.run("initialize, and many changes", controller -> {
                controller.initialize(Configuration.parse("1:7,7,7,7,7,500"));
                controller.recover();
                for (String text : List.of("2:7,7,7,500,500,500", "3:7,7,2,2,500,500", "4:7,7,2,2,500,500",
                        "5:2,2,500,500,7,7", "6:2,2,500,500,7,9")) {
                    Changes.makeCheaply(system, subject, controller, Configuration.parse(text));
                }
                for (long wrong : List.of(5L, 6L, 8L)) {
                    controller.change(new Configuration(wrong, ShardedSystem.FIRST.owners()));
                    system.requireSettled();
                }
                // On to numbers of two digits.
                for (int round = 0; round < 5; round++) {
                    Reconfigurations.takeOver(system, controller, 1);
                }
            });
        }));
    }

    @Test
    @Check(
            id = "C2",
            title = "Each call of a controller in turn is lost, late or unanswered",
            points = 6,
            keeps = "It loses one call at a time, so the failure shows which call is not retried.")
    void eachCallIsLost(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> {
            loseEachCall(runs, (system, subject) -> subject.run("initialize, and two changes", controller -> {
                controller.initialize(ShardedSystem.FIRST);
                system.writeEveryShard();
                Changes.makeAlone(system, controller, Reconfigurations.SECOND);
                Changes.makeAlone(system, controller, Reconfigurations.after(controller.query()));
            }));
            loseEachCall(runs, recovering(START));
            for (Start start : StartingState.addedTo(runs.schedule())) {
                runs.writesIn(changing(start)).forEach(call -> runs.runEach(
                        List.of(new Fault.LostRequest(), new Fault.LostReply()),
                        (system, loss) -> changing(start).accept(system, system.controller("c1").failAt(call, loss))));
            }
        });
    }

    private static void loseEachCall(ShardedRuns runs, BiConsumer<ShardedSystem, Participant<Controller>> job) {
        runs.callsIn(job).forEach(call -> runs.runEach(ShardedSystem.LOSSES,
                (system, loss) -> job.accept(system, system.controller("c1").failAt(call, loss))));
    }

    @Test
    @Check(
            id = "C3",
            title = "A controller dies at each call of a change, and another one recovers",
            points = 8,
            keeps = "One crash and nothing else: it gives points to a recovery that fails only among rivals.")
    void deathAtEachCall(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.sweep(START, Integer.MAX_VALUE, (start, cases) ->
                runs.callsIn(changing(start)).forEach(call -> cases.add(system -> {
                    changing(start).accept(system, system.controller("c1").failAt(call, new Fault.CrashAfter()));
                    goOn(system, system.controller("c2"));
                }))));
    }

    @Test
    @Check(
            id = "C4",
            title = "The controller that recovers dies too",
            points = 3,
            keeps = "It finds a recovery that cannot be repeated, without two controllers running at once.")
    @AlsoRuns(stress = "ShardsStress#largeChanges", schedules = 1, submitted = "controller")
    void deathInRecovery(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.sweep(START, 8, (start, cases) -> {
            List<Integer> recoveryWrites = runs.writesIn(recovering(start));
            runs.writesIn(changing(start)).forEach(first ->
                    recoveryWrites.forEach(second -> cases.add(system -> {
                        changing(start).accept(system, system.controller("c1").failAt(first, new Fault.CrashAfter()));
                        system.controller("c2").failAt(second, new Fault.CrashAfter())
                                .run("recover", Controller::recover);
                        goOn(system, system.controller("c3"));
                    })));
        }));
    }

    @Test
    @Check(
            id = "C5",
            title = "A controller pauses at each call while another one takes over",
            points = 6,
            keeps = "It tries every pause; E1 meets a few of them by chance.")
    void pauseAtEachCall(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.sweep(START, 8, (start, cases) -> jobs(start).forEach(job ->
                runs.callsIn(job).forEach(call ->
                        IntStream.rangeClosed(0, 2).forEach(changes -> cases.add(system -> {
                            Fault pause = ShardedSystem.standStillDuring(() -> takeOver(system, changes));
                            Participant<Controller> subject = system.controller("c1").failAt(call, pause);
                            job.accept(system, subject);
                            system.requireSettled();
                            goOn(system, subject);
                        }))))));
    }

    private static Request<?> takeOver(ShardedSystem system, int changes) {
        return system.controller("c2")
                .begin("take over", controller -> Reconfigurations.takeOver(system, controller, changes));
    }

    @Test
    @Check(
            id = "C6",
            title = "A paused controller resumes during another controller's unfinished change",
            points = 6,
            keeps = "It finds two reads that do not fit together every time; E1 does so by chance.")
    @AlsoRuns(stress = "ShardsStress#controllerReturns", schedules = 1, submitted = "controller")
    void pauseIntoUnfinishedChange(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.sweep(START, 8, (start, cases) -> {
            List<Integer> changeWrites = runs.writesIn(changing(start));
            jobs(start).forEach(job -> runs.callsIn(job).forEach(call ->
                    changeWrites.forEach(last -> cases.add(system -> {
                        Fault pause = ShardedSystem.standStillDuring(() -> takeOverAndDie(system, last));
                        job.accept(system, system.controller("c1").failAt(call, pause));
                        system.controller("c3").run("recover", Controller::recover);
                    }))));
        }));
    }

    private static Request<?> takeOverAndDie(ShardedSystem system, int lastCallOfChange) {
        Participant<Controller> successor = system.controller("c2");
        return successor.begin("take over", controller -> {
            Reconfigurations.takeOver(system, controller, 0);
            successor.failAt(lastCallOfChange, new Fault.CrashAfter());
            controller.change(Reconfigurations.after(system.published()));
        });
    }

    @Test
    @Check(id = "C7", title = "Two controllers compete, and each call of one in turn is lost", points = 6)
    @AlsoRuns(stress = "ShardsStress#takeovers", schedules = 8, submitted = "controller")
    void rivalChanges(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> runs.sweep(START, 16, (start, cases) -> addRivals(runs, start, cases)));
    }

    private static void addRivals(ShardedRuns runs, Start start, ShardedRuns.Cases cases) {
        Configuration other = Reconfigurations.after(start.current());
        List<Consumer<Controller>> rivals = List.of(
                controller -> controller.change(other),
                controller -> controller.change(start.next()),
                controller -> controller.change(Reconfigurations.after(other)),
                Controller::recover,
                controller -> {
                    controller.recover();
                    controller.change(Reconfigurations.after(controller.query()));
                    controller.change(Reconfigurations.after(controller.query()));
                });
        List<Fault> faults = List.of(Faults.NONE, new Fault.LostRequest(), new Fault.LostReply());
        runs.callsIn(changing(start)).forEach(call -> faults.forEach(fault ->
                rivals.forEach(rival -> cases.add(system -> compete(system, start, call, fault, rival)))));
    }

    private static void compete(ShardedSystem system, Start start, int call, Fault fault, Consumer<Controller> rival) {
        changing(start).accept(system,
                system.controller("c1").failAt(call, fault, () -> system.controller("c2").begin("compete", rival)));
        system.awaitAll();
        Require.that("change", system.published().number() >= start.next().number(),
                "Two controllers competed and returned, but neither change was published.");
        // This would publish a plan that a change has left behind after giving false.
        system.controller("c3").run("recover", Controller::recover);
    }

    @Test
    @Check(id = "C8", title = "A group is unreachable for a long time while a controller needs it", points = 3)
    @AlsoRuns(stress = "ShardsStress#controllers", schedules = 20, submitted = "controller")
    @AlsoRuns(stress = "ShardsStress#controllerOutages", schedules = 1, submitted = "controller")
    @AlsoRuns(stress = "ShardsStress#pooledControllers", schedules = 30, submitted = "controller")
    void changeWaitsForGroup(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofControllers(solution, schedules, runs -> ShardedSystem.OUTAGES.forEach(outage -> {
            IntStream.of(1, 3).forEach(away -> runs.run(system -> {
                system.initialize();
                RetryPace.watch(system, ShardedSystem.outageOf(away, outage), system.controller("c1")
                        .begin("change to 2", controller -> controller.change(Reconfigurations.SECOND)));
            }));
            otherMethodsWait(runs, outage);
        }));
    }

    private static void otherMethodsWait(ShardedRuns runs, Fault outage) {
        runs.run(system -> RetryPace.watch(system, ShardedSystem.outageOf(3, outage), system.controller("c1")
                .begin("initialize", controller -> controller.initialize(ShardedSystem.FIRST))));
        runs.run(system -> {
            changing(START).accept(system, system.controller("c0").failAt("freeze", new Fault.CrashAfter()));
            RetryPace.watch(system, ShardedSystem.outageOf(3, outage),
                    system.controller("c1").begin("recover", Controller::recover));
        });
    }
}
