package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PlainData;

/** A solution's controller, whose answers are compared with what has been published. */
final class ObservedController implements Controller {
    private final ConfigurationHistory history;
    private final ShardedSystem system;
    private final Caller caller;
    private final Controller controller;
    private int earlierArrivals;

    ObservedController(ShardedSystem system, Instance process, ShardsSolution solution) {
        history = system.configurations();
        this.system = system;
        caller = new Caller(system, process, false);
        controller = solution.controller(
                new StoreConnection(system, caller, process.clock()), new GroupConnection(system, caller), caller.pauses());
        Require.that("API", controller != null, "The solution's controller() returned null.");
    }

    @Override
    public void initialize(Configuration first) {
        ConfigurationHistory.Proposal proposal = history.begin(first);
        begin();
        controller.initialize(first);
        history.end(proposal, true);
        requireSettledIfAlone();
    }

    @Override
    public void recover() {
        begin();
        controller.recover();
        requireSettledIfAlone();
    }

    @Override
    public boolean change(Configuration next) {
        ConfigurationHistory.Proposal proposal = history.begin(next);
        Configuration before = history.isAtRest() ? history.latest() : null;
        int earlierFaults = system.world().injectedFaults().size();
        begin();
        boolean isAccepted = controller.change(next);
        history.end(proposal, isAccepted);
        if (isAccepted) {
            requireSettledIfAlone();
        }
        if (before != null && next.number() == before.number() + 1 && isAlone()) {
            Changes.requireAccepted(isAccepted);
            if (system.world().injectedFaults().size() == earlierFaults) {
                Changes.requireFewCalls(caller.calls(), Changes.moves(before, next));
            }
        }
        return isAccepted;
    }

    @Override
    public Configuration query() {
        Configuration before = history.latest();
        begin();
        Configuration answer = PlainData.copy(controller.query());
        history.requirePublishedSince(before, answer);
        return answer;
    }

    private void begin() {
        caller.begin();
        earlierArrivals = history.arrivals();
    }

    /** Whether no other controller's call has arrived anywhere since the method began. */
    private boolean isAlone() {
        return history.arrivals() - earlierArrivals == caller.arrivals();
    }

    private void requireSettledIfAlone() {
        if (system.isRevised() && isAlone()) {
            system.requireSettled();
            history.settled();
        }
    }
}
