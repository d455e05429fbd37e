package dev.assay.labs.raftkv.stress;

import dev.assay.kit.port.KeyValues;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.ClerkBench;
import dev.assay.labs.raftkv.testbed.Situation;
import dev.assay.labs.raftkv.testbed.StartingState;
import dev.assay.labs.raftkv.testbed.TryOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayList;
import java.util.List;

/**
 * One clerk works before, during and after the outage of a server, which then becomes the leader. Durations are counted
 * in attempts, so that a clerk with short pauses has no more to do than one with long pauses.
 */
final class ServerOutages {
    private static final List<TryOutcome> FAILURES = List.of(
            TryOutcome.UNAVAILABLE, TryOutcome.SILENT_DROPPED, TryOutcome.UNKNOWN_DROPPED, TryOutcome.ELSEWHERE);

    /** Of so many servers, one fails in this way for so many rounds of attempts. */
    private record Scene(int servers, TryOutcome failure, int rounds) {}

    private final Scene scene;
    private final RandomStream random;
    private final ClerkBench bench;
    private final String key;
    private final int absent;
    private long version;
    private int attempts;

    private ServerOutages(RaftKeyValueSolution solution, Schedule schedule, Scene scene, RandomStream random) {
        this.scene = scene;
        this.random = random;
        this.bench = new ClerkBench(solution, solution.keyValues(), scene.servers(), schedule);
        this.key = Draw.oneOf(random, "k", "", " K ");
        this.absent = random.nextInt(scene.servers());
    }

    static void run(RaftKeyValueSolution solution, Schedule schedule) {
        List<Scene> scenes = new ArrayList<>();
        for (TryOutcome failure : FAILURES) {
            for (int servers = 2; servers <= 7; servers++) {
                scenes.add(new Scene(servers, failure, servers == 3 ? 24 : 2));
            }
        }
        scenes.add(new Scene(1, TryOutcome.UNAVAILABLE, 1_100));
        scenes.add(new Scene(1, TryOutcome.ELSEWHERE, 1_100));
        scenes.add(new Scene(1, TryOutcome.UNKNOWN_DROPPED, 1_100));
        scenes.add(new Scene(1, TryOutcome.SILENT_DROPPED, 10_100));
        scenes.add(new Scene(7, TryOutcome.UNAVAILABLE, 140));
        Explorer.everyCase(schedule, scenes, scene -> {
            ServerOutages run =
                    new ServerOutages(solution, schedule, scene, schedule.stream("scene", scenes.indexOf(scene)));
            run.bench.startingFrom(StartingState.draw(schedule, scenes.indexOf(scene)));
            run.bench.client("clerk", run::work);
            run.bench.finish();
        });
    }

    private void work(KeyValues clerk) {
        int other = (absent + 1) % scene.servers();
        int outage = scene.rounds() * scene.servers();
        elect(Draw.oneOf(random, absent, other), 0, TryOutcome.ELSEWHERE);
        clerk.get(key);
        // The server returns during a read, and then during a write whose first attempt has taken effect.
        elect(absent, outage, scene.failure());
        clerk.get(key);
        elect(absent, outage, Draw.oneOf(random, TryOutcome.SILENT_EXECUTED, TryOutcome.UNKNOWN_EXECUTED));
        clerk.put(key, key, version++);
        clerk.put(key, key, Draw.oneOf(random, 0L, -1L, 1L << 32));
        if (other != absent) {
            // This time it returns only after another leader has answered.
            elect(other, outage, scene.failure());
            for (int write = 0; write < scene.rounds(); write++) {
                clerk.put(key, key, version++);
            }
            bench.leader(absent, Draw.oneOf(random, TryOutcome.ELSEWHERE, TryOutcome.ELSEWHERE, scene.failure()));
            clerk.get(key);
            Situation.ABSENT_SERVER_LEADS.reachedIf(scene.failure() == TryOutcome.UNAVAILABLE);
        }
    }

    /** Makes a server the leader after so many attempts, of which the first has its own outcome. */
    private void elect(int leader, int failedAttempts, TryOutcome first) {
        attempts = 0;
        bench.script(server -> {
            if (++attempts > failedAttempts && server == leader) {
                return TryOutcome.DONE;
            }
            if (server != absent) {
                return TryOutcome.ELSEWHERE;
            }
            return attempts == 1 ? first : scene.failure();
        });
    }
}
