package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: two machines that share a fixed window of one permit a day, and a log of three. */
public final class Plays implements Playground<RateLimiterSolution> {
    private static final long DAY_MILLIS = 86_400_000;
    private static final Rule RULE = new Rule("api", List.of(), Algorithm.FIXED_WINDOW, 1, DAY_MILLIS);
    private static final Rule LOG = new Rule("web", List.of(), Algorithm.SLIDING_LOG, 3, DAY_MILLIS);

    @Override
    public void open(RateLimiterSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        Fleet fleet = new Fleet(solution, solution.rules(), world, 2);
        SharedRequests requests = new SharedRequests(fleet, List.of(RULE, LOG));
        for (int machine : List.of(0, 1)) {
            requests.offer(clients, "request at n" + machine, machine, RULE, "u", 1);
            requests.offer(clients, "request of the log at n" + machine, machine, LOG, "u", 1);
            requests.offer(clients, "2 permits of the log at n" + machine, machine, LOG, "u", 2);
        }
        world.checkInPlays(() -> requests.requireRules(DAY_MILLIS));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("n0", "rate limiter", "n1", "rate limiter");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("last-permit", "Two machines want the last permit", """
                        # One permit is left, and n0 gets a request.
                        ask request at n0
                        # So does n1.
                        ask request at n1
                        # n1 reaches the store first. Does it read and count in one call?
                        pass n1
                        # If not, n0 reads the same number.
                        pass n0
                        # Only one of the two verdicts may allow its request.
                        run 100
                        """),
                new PreparedPlay("lost-answer", "The store counts, and its answer is lost", """
                        # n0 gets a request.
                        ask request at n0
                        # The store gives no answer in time. n0 needs a verdict all the same.
                        lose-answer n0
                        # n1 gets a request.
                        ask request at n1
                        # The store has counted the first one, although n0 never heard that.
                        run 100
                        """));
    }
}
