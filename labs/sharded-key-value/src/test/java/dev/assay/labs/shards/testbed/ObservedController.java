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
    private final Controller controller;

    ObservedController(ShardedSystem system, Instance process, ShardsSolution solution) {
        history = system.configurations();
        controller = solution.controller(
                new StoreConnection(system, process.clock()), new GroupConnection(system), process.clock());
        Require.that("API", controller != null, "The solution's controller() returned null.");
    }

    @Override
    public void initialize(Configuration first) {
        ConfigurationHistory.Proposal proposal = history.begin(first);
        controller.initialize(first);
        history.end(proposal, true);
    }

    @Override
    public void recover() {
        controller.recover();
    }

    @Override
    public boolean change(Configuration next) {
        ConfigurationHistory.Proposal proposal = history.begin(next);
        boolean isAccepted = controller.change(next);
        history.end(proposal, isAccepted);
        return isAccepted;
    }

    @Override
    public Configuration query() {
        Configuration before = history.latest();
        Configuration answer = PlainData.copy(controller.query());
        history.requirePublishedSince(before, answer);
        return answer;
    }
}
