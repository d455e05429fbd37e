package dev.assay.labs.adclick.hidden;

import dev.assay.exam.Submission;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.testbed.Ledger;
import dev.assay.labs.adclick.testbed.Oracle;
import dev.assay.labs.adclick.testbed.Owner;
import dev.assay.labs.adclick.testbed.Site;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;

/** A log and what is due at each offset, for all runs of a test. */
record Scene(AdClickSolution solution, List<LogEntry<LogEvent>> log, List<List<Result>> due) {
    static final long LONG_ENOUGH = 3_600_000;

    static Scene of(AdClickSolution solution, Schedule schedule, int records) {
        List<LogEntry<LogEvent>> log = Traffic.log(schedule.stream("log"), 0, records);
        return new Scene(solution, log, Ledger.due(new Oracle(Traffic.SHORT, log), log.size()));
    }

    Site site(World world) {
        Site site = new Site(world, solution, Submission.reference(AdClickSolution.class), Traffic.SHORT, 1);
        Ledger.watch(site, 0, due);
        return site;
    }

    /** The same while the log grows, a few records at a time: batches begin and end anywhere. */
    void grow(World world) {
        Site site = site(world);
        RandomStream random = RandomStream.of(log.size(), "growth");
        long at = 0;
        for (int from = 0; from < log.size();) {
            int to = Math.min(log.size(), from + 1 + random.nextInt(40));
            List<LogEntry<LogEvent>> some = log.subList(from, to);
            world.after(at, () -> site.load(some));
            at += random.nextInt(600);
            from = to;
        }
        site.keepOwned(0, "worker");
        site.await(
                "all records",
                LONG_ENOUGH,
                () -> site.results().position(site.resultTopic(), 0) == log.size());
        site.runFor(5_000);
    }

    /** A worker that starts again when it dies, the whole log, and at the end one more start. */
    void run(World world, Schedule schedule) {
        Site site = site(world).load(log);
        Owner owner = site.keepOwned(0, "worker");
        site.awaitConsumed(0, LONG_ENOUGH);
        owner.instance().crash();
        site.runFor(schedule.isRevised("few idle calls") ? 5_000 : 30_000);
    }

    /** A world in which nothing goes wrong by itself. */
    static World.Setup setup(AdClickSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 3));
    }

    /** Whether it is an instance's call of this index. */
    static boolean isCall(PortCall call, String instance, int index) {
        return call.instance().equals(instance) && call.index() == index;
    }

    /** At which of its calls a worker saves a checkpoint. */
    List<Integer> saves(Schedule schedule) {
        World world = new World(setup(solution, schedule));
        Site site = site(world).load(log);
        site.own(0, "first");
        site.awaitConsumed(0, LONG_ENOUGH);
        return world.calls().stream()
                .filter(call ->
                        call.port().equals("checkpoints") && call.operation().startsWith("save"))
                .map(PortCall::index)
                .toList();
    }
}
