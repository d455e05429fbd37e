package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.mapreduce.MapReduceSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: two workers count the words of two texts; one that dies is replaced after 3 s. */
public final class Plays implements Playground<MapReduceSolution> {
    @Override
    public void open(MapReduceSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(MapReduceSystem.setup(solution, schedule));
        Workload workload = Workload.wordCount(1, "one fish", "two fish");
        MapReduceSystem system = new MapReduceSystem(world, workload, solution, solution);
        system.startAndReplace(3_000, "a", "b");
        clients.check("the job ends with the right result", system::awaitResult);
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("a", "worker", "b", "worker");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("dead-worker", "A worker dies before it reports", """
                        # Each worker has been given a map, and worker a has written its files.
                        until a coordinator finished
                        # Worker a dies. The coordinator cannot tell that from a worker that is slow.
                        die-before a
                        # Worker b has to wait: no reduce can begin while a map is missing.
                        run 1000
                        # After a while the map is handed out again.
                        check the job ends with the right result
                        """),
                new PreparedPlay("straggler", "A worker that was given up comes back", """
                        # Worker a has done its map, and is about to report it.
                        until a coordinator finished
                        # It stands still.
                        hold a
                        # The coordinator gives the same map to b, and the job goes on.
                        run 12000
                        # The old report arrives. It must not change what reduces read.
                        pass a
                        # The coordinator keeps the files of b's attempt, and the result is right.
                        check the job ends with the right result
                        """));
    }
}
