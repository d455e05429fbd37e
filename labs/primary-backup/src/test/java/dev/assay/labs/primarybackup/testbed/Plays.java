package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: the view service S0, the servers S1 to S3, and the clients S4 and S5. */
public final class Plays implements Playground<PrimaryBackupSolution> {
    /** The scenarios name no message between servers, so they work with any protocol. */
    private static final String FIRST_VIEWS = """
            # S0 is the view service. For now, it cannot hear S2 ...
            cut S2 S0
            # ... or S3.
            cut S3 S0
            # S1 is the first server to ping, so it becomes the primary of view 1.
            run 250
            # The pings of S2 get through.
            mend S2 S0
            # S2 becomes the backup. S1 sends it the state, and then acknowledges view 2.
            run 400
            # S3 will be an idle server.
            mend S3 S0
            # The client S4 begins an append.
            ask S4 to append
            # It asks for the view and sends its request to S1. Both servers get the operation.
            run 200
            """;

    @Override
    public void open(PrimaryBackupSolution solution, Schedule schedule, ClientMoves clients) {
        FullSystem system = new FullSystem(solution, schedule, 3, 2);
        for (int client : system.clients()) {
            clients.request("S" + client + " to append", () -> system.isIdle(client), () -> system.append(client, "k"));
            clients.request("S" + client + " to read", () -> system.isIdle(client), () -> system.get(client, "k"));
        }
        clients.check("all operations complete unless a crash has stopped the service", system::awaitResults);
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("S0", "view service", "S4", "client", "S5", "client");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("lost-reply", "A reply is lost, and the primary crashes", FIRST_VIEWS + """
                        # From now on, the replies of S1 to S4 are lost.
                        cut S1 S4
                        # S4 begins a second append.
                        ask S4 to append
                        # Both servers get the operation, but S4 does not learn of that.
                        run 80
                        # The primary crashes.
                        crash S1
                        # S2 is promoted and sends its state to S3. The retry of S4 must not be executed again.
                        run 1200
                        # Another client reads the key.
                        ask S5 to read
                        # The value must contain each text once.
                        run 200
                        """),
                new PreparedPlay("two-primaries", "A replaced primary is asked to read", FIRST_VIEWS + """
                        # S1 loses contact with the view service. It can still reach all other nodes.
                        cut S1 S0 both
                        # S0 declares S1 dead and promotes S2. Now two servers believe that they are the primary.
                        run 600
                        # S5 begins an append.
                        ask S5 to append
                        # It learns of the new view, and gets its result from S2.
                        run 200
                        # S4 still has the old view, so it sends a read to S1.
                        ask S4 to read
                        # S1 must not answer from its own copy. S4 has to find the new primary.
                        run 1100
                        """));
    }
}
