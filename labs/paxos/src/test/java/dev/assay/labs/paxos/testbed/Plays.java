package dev.assay.labs.paxos.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.stream.IntStream;

/** For {@code assay explore}: three servers. The scenarios name no message and no timer, so they suit any design. */
public final class Plays implements Playground<PaxosSolution> {
    @Override
    public void open(PaxosSolution solution, Schedule schedule, ClientMoves clients) {
        PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
        for (int id : cluster.everybody()) {
            clients.request(
                    "submit to S" + id,
                    () -> cluster.world().isAlive(id),
                    () -> cluster.submit(id, cluster.newCommand()));
        }
        for (int id : cluster.everybody()) {
            clients.request("run only the timers of S" + id, () -> Steering.runOnlyTimersOf(cluster, id));
        }
        clients.request(
                "run all timers", () -> IntStream.of(cluster.everybody()).forEach(cluster.world()::releaseTimers));
        clients.check("all apply one more command", () -> cluster.awaitRecovery("the faults ended"));
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("choose", "A command is chosen, applied and discarded", """
                        # The timers of S1 and S2 are delayed, so S0 will time out first.
                        ask run only the timers of S0
                        # S0 runs phase one. The promise on each disk now names its ballot.
                        run 1100
                        # S2 is cut off.
                        isolate S2
                        # A client offers a command to S0.
                        ask submit to S0
                        # S0 and S1 vote for it and apply it. They cannot discard it, because S2 still needs it.
                        run 400
                        # S2 is back.
                        heal
                        # All timers run again, after S2 has had time to hear from the leader.
                        run 250
                        ask run all timers
                        # S2 has learned the command. All servers have applied the slot, so they discard it.
                        run 600
                        """),
                new PreparedPlay("takeover", "A new leader finds a command that nobody knew was chosen", """
                        # The timers of S1 and S2 are delayed, so S0 will time out first.
                        ask run only the timers of S0
                        # S0 runs phase one and leads.
                        run 1100
                        # S2 is cut off.
                        isolate S2
                        # The answers of S1 will be lost.
                        cut S1 S0
                        # A client offers c1 to S0.
                        ask submit to S0
                        # S0 and S1 vote for c1. It is chosen, but S0 does not know that.
                        run 200
                        # S0 crashes.
                        crash S0
                        # S2 is back. It has never heard of c1.
                        heal
                        # This time S2 times out.
                        ask run only the timers of S2
                        # S1 reports its vote in phase one, so S2 proposes c1 again in its own ballot.
                        run 1100
                        # A client offers c2 to S2.
                        ask submit to S2
                        # The new command gets a later slot than c1.
                        run 300
                        """));
    }
}
