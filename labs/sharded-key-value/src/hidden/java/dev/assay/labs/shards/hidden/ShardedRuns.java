package dev.assay.labs.shards.hidden;

import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.Start;
import dev.assay.labs.shards.testbed.StartingState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.PortCall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The many runs of one test, in which one part is the submission's and the others are the reference's. */
record ShardedRuns(Schedule schedule, ShardedSystem.Deployment deployment) {
    /** Takes the cases of a sweep. */
    interface Cases {
        void add(Consumer<ShardedSystem> scenario);
    }

    static void ofControllers(ShardsSolution solution, Schedules schedules, Consumer<ShardedRuns> test) {
        ShardsSolution reference = Submission.reference(ShardsSolution.class);
        schedules.forEach(schedule ->
                test.accept(new ShardedRuns(schedule, new ShardedSystem.Deployment(reference, solution, reference))));
    }

    static void ofClerks(ShardsSolution solution, Schedules schedules, Consumer<ShardedRuns> test) {
        ShardsSolution reference = Submission.reference(ShardsSolution.class);
        schedules.forEach(schedule ->
                test.accept(new ShardedRuns(schedule, new ShardedSystem.Deployment(reference, reference, solution))));
    }

    /** One run, in a system that is not initialized. */
    void run(Consumer<ShardedSystem> scenario) {
        Explorer.tryOne(schedule, () -> ShardedSystem.run(schedule, deployment, scenario));
    }

    /**
     * Runs all cases of a sweep from its own state, and then some from each {@link StartingState}.
     *
     * @param casesPerState the size of the sample, which is the same in every course
     */
    void sweep(Start own, int casesPerState, BiConsumer<Start, Cases> addCases) {
        List<Start> added = StartingState.addedTo(schedule);
        addCases.accept(own, this::run);
        RandomStream random = RandomStream.of(0, "sample");
        for (Start start : added) {
            List<Consumer<ShardedSystem>> cases = new ArrayList<>();
            addCases.accept(start, cases::add);
            Draw.shuffled(random, cases).stream().limit(casesPerState).forEach(this::run);
        }
    }

    /** One run for each case of an exhaustive search. */
    <T> void runEach(List<T> cases, BiConsumer<ShardedSystem, T> scenario) {
        Explorer.everyCase(
                schedule, cases, one -> ShardedSystem.run(schedule, deployment, system -> scenario.accept(system, one)));
    }

    /** The indexes of the calls that a controller makes in a scenario if none of them goes wrong. */
    List<Integer> callsIn(BiConsumer<ShardedSystem, Participant<Controller>> scenario) {
        return undisturbed(scenario).map(PortCall::index).toList();
    }

    /** The same without reads: a death after a read leaves what a death before it leaves. */
    List<Integer> writesIn(BiConsumer<ShardedSystem, Participant<Controller>> scenario) {
        return undisturbed(scenario).filter(call -> !call.operation().startsWith("get")).map(PortCall::index).toList();
    }

    private Stream<PortCall> undisturbed(BiConsumer<ShardedSystem, Participant<Controller>> scenario) {
        List<PortCall> made = new ArrayList<>();
        ShardedSystem.run(schedule, deployment, system -> {
            scenario.accept(system, system.controller("c1"));
            made.addAll(system.world().calls());
        });
        return made.stream().filter(call -> call.instance().equals("c1"));
    }
}
