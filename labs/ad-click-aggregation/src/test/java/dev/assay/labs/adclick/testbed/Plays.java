package dev.assay.labs.adclick.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.ClickRequest;
import dev.assay.labs.adclick.ClickResponse;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** For {@code assay explore}: two machines with the click endpoint, in front of a cache and the log. */
public final class Plays implements Playground<AdClickSolution> {
    @Override
    public void open(AdClickSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        Entrance entrance = new Entrance(solution, world, 2, 1, click -> 0);
        AtomicInteger showing = new AtomicInteger(1);
        for (int machine : List.of(0, 1)) {
            clients.request("click at n" + machine, () -> {
                String impression = "imp-" + showing.get();
                Request<ClickResponse> click = entrance.handle(machine, entrance.click(impression, "ad-1"));
                world.checkInPlays(() -> Require.that(
                        "log",
                        !click.isAnswered() || !click.result().tracked() || entrance.logged(impression) > 0,
                        "A click was reported as tracked, but is not in the log."));
            });
        }
        clients.request("show the ad again", showing::incrementAndGet);
        clients.request("click with a forged token", () -> {
            String token = entrance.token("forged", "ad-1", entrance.now()) + "0";
            entrance.handle(0, new ClickRequest(token, "ad-1", entrance.now(), "u-1", null, null));
        });
        world.checkInPlays(() -> Require.that("token", entrance.logged("forged") == 0,
                "A click with a forged token was logged."));
        clients.request("the cache forgets", entrance.cache()::forget);
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "n0", "click endpoint",
                "n1", "click endpoint",
                "the cache forgets", "the cache loses its entries");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("dies-logging", "The endpoint crashes before the click is in the log", """
                        # A user clicks.
                        ask click at n0
                        # n0 is about to append the click. Does the cache know it already?
                        until n0 clicks
                        # n0 crashes.
                        die-before n0
                        # The browser retries.
                        ask click at n1
                        # If the cache had been written first, this click would be lost for good.
                        run 500
                        """),
                new PreparedPlay("logged-twice", "The log's reply is lost", """
                        # A user clicks.
                        ask click at n0
                        # n0 is about to append the click.
                        until n0 clicks
                        # The log has it, and n0 does not know.
                        lose-answer n0
                        # n0 appends it again. That is right, and it is why the aggregator has to drop duplicates.
                        run 1000
                        """));
    }
}
