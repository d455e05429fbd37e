package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.List;

/** Random requests, view changes and network faults for the servers of a {@link ServerBench}. */
public final class Churn {
    private static final long MAX_STEP_MILLIS = 40;

    /** Long enough to expose a solution that gives up, backs off without limit, or forgets idle clients. */
    private static final long LONG_PAUSE_MILLIS = 6_000;

    private final ServerBench bench;
    private final Schedule schedule;
    private final List<Integer> servers;
    private long deliveriesBetweenServers;

    private Churn(ServerBench bench, Schedule schedule) {
        this.bench = bench;
        this.schedule = schedule;
        this.servers = bench.nodes().servers();
        bench.nodes().cluster().watch(new Monitor<>() {
            @Override
            public void delivered(int from, int to, Record message) {
                if (bench.nodes().isServer(from)) {
                    deliveriesBetweenServers++;
                }
            }
        });
    }

    /** Takes 30 random steps and finishes. All messages take equally long, so a failure shrinks to a short trace. */
    public static void runShort(PrimaryBackupSolution solution, Schedule schedule) {
        ServerBench bench = new ServerBench(solution, schedule);
        bench.network().options(LinkOptions.delay(5_000, 5_000));
        run(bench, schedule, 30);
    }

    /** Takes 200 random steps and finishes. Messages overtake each other, and request numbers come from their whole range. */
    public static void runLong(PrimaryBackupSolution solution, Schedule schedule) {
        ServerBench bench = new ServerBench(solution, schedule);
        RandomStream random = schedule.stream("numbers");
        for (int index = 0; index < 3; index++) {
            bench.client(index).numberFrom(Draw.oneOf(random, 0L, 1L, 1L, Integer.MAX_VALUE - 2L, 1L << 62));
        }
        run(bench, schedule, 200);
    }

    /**
     * Changes the view up to four times in quick succession. An old message of each type arrives after each change, and
     * servers outside the view are never repaired.
     */
    public static void runQuickViews(PrimaryBackupSolution solution, Schedule schedule) {
        ServerBench bench = new ServerBench(solution, schedule);
        bench.network().options(Deployment.FAST_LINKS);
        if (schedule.choose(3, "equal texts") == 1) {
            bench.history().repeatText();
        }
        Churn churn = new Churn(bench.withPrimaryAndBackup(), schedule);
        for (int round = 0; round < 4; round++) {
            if (schedule.includes("view", round)) {
                churn.quickView(schedule.stream("view", round));
            }
        }
        if (schedule.choose(2, "idle servers cut off") == 1) {
            bench.idleServers().forEach(bench.network()::isolate);
        }
        bench.finishInView();
    }

    private void quickView(RandomStream random) {
        View before = bench.view();
        for (int step = random.nextInt(6); step > 0; step--) {
            quickStep(before, random);
        }
        List<Runnable> late = bench.oldMessages().ofEachType(random);
        changeView(random);
        servers.forEach(bench::sendViewTo);
        if (random.chance(500)) {
            bench.repairView();
        }
        for (Runnable delivery : late) {
            if (random.chance(400)) {
                quickStep(before, random);
            }
            delivery.run();
        }
        if (!bench.isAcknowledged()) {
            bench.repairView();
        }
    }

    private void quickStep(View before, RandomStream random) {
        ScriptedClient client = bench.client(random.nextInt(3));
        if (random.chance(250)) {
            cutLink(random);
        }
        request(client, random);
        if (random.chance(300)) {
            client.sendTo(before.primary());
        }
        bench.runFor(Draw.oneOf(random, 0, 1, 2, 5, 5, 30));
    }

    private static void run(ServerBench bench, Schedule schedule, int steps) {
        RandomStream random = schedule.stream("conditions");
        Network network = bench.withPrimaryAndBackup().network();
        network.options(network.options()
                .withLoss(random.chance(500) ? 150 : 0)
                .withDuplicates(random.chance(500) ? 200 : 0, 100_000));
        Churn churn = new Churn(bench, schedule);
        int pauseAfter = random.nextInt(500); // Most runs end before that step.
        for (int step = 0; step < steps; step++) {
            churn.step(step);
            if (step == pauseAfter && schedule.choose(2, "long pause") == 1) {
                bench.runFor(LONG_PAUSE_MILLIS);
            }
        }
        bench.finish();
    }

    /** Each request and each fault is a choice of the schedule, so that shrinking can remove it. */
    private void step(int step) {
        for (int index = 0; index < 3; index++) {
            if (schedule.choose(5, "request", step, index) >= 2) {
                request(bench.client(index), schedule.stream("operation", step, index));
            }
        }
        RandomStream random = schedule.stream("step", step);
        // Counting deliveries puts the faults in the middle of the protocol, however fast or slow it is.
        long target = deliveriesBetweenServers + 1 + random.nextInt(4);
        bench.runUntil(() -> deliveriesBetweenServers >= target, MAX_STEP_MILLIS);
        switch (schedule.choose(12, "fault", step)) {
            case 1, 2 -> changeView(random);
            case 3 -> cutLink(random);
            case 4, 5 -> bench.heal();
            case 6, 7, 8 -> servers.forEach(server -> bench.oldMessages().repeatSome(server, random));
            default -> {}
        }
    }

    private void request(ScriptedClient client, RandomStream random) {
        int server = random.chance(700) ? bench.view().primary() : Draw.from(random, servers);
        if (!client.isWaiting()) {
            String key = random.chance(800) ? ServerBench.KEY : "m";
            client.skipNumbers(random.chance(100) ? 1_000 : 0);
            if (random.chance(600)) {
                client.append(key);
            } else {
                client.get(key);
            }
        }
        client.sendTo(server);
    }

    private void changeView(RandomStream random) {
        if (!bench.isAcknowledged()) {
            return;
        }
        View view = bench.view();
        int idle = Draw.from(random, bench.idleServers());
        if (view.backup() == View.NONE) {
            bench.changeView(view.primary(), idle);
            return;
        }
        boolean promotes = random.chance(500);
        if (random.chance(500)) {
            bench.hideNewViewsFrom(promotes ? view.primary() : view.backup());
        }
        if (promotes) {
            bench.changeView(view.backup(), Draw.oneOf(random, View.NONE, idle, view.primary()));
        } else {
            bench.changeView(view.primary(), Draw.oneOf(random, View.NONE, idle));
        }
    }

    private void cutLink(RandomStream random) {
        if (random.chance(250)) {
            bench.loseRepliesTo(bench.client(random.nextInt(3)));
        } else {
            List<Integer> ends = Draw.shuffled(random, servers);
            bench.network().cut(ends.get(0), ends.get(1));
        }
    }
}
