package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.simulator.Schedule;
import java.util.List;

/** For {@code assay explore}: three servers that take a snapshot every five entries. */
public final class Plays implements Playground<RaftSolution> {
    @Override
    public void open(RaftSolution solution, Schedule schedule, ClientMoves clients) {
        offer(new RaftCluster(solution, 3, schedule).compactEvery(5).checkEachServer().boot(), clients);
    }

    /** Adds what clients can ask of a cluster, and the check for the end of a run. */
    public static void offer(RaftCluster cluster, ClientMoves clients) {
        for (int id : cluster.everybody()) {
            clients.request(
                    "submit to S" + id, () -> cluster.world().isAlive(id), () -> cluster.submit(id, cluster.command()));
        }
        clients.check("all agree on one more command", () -> cluster.agree("the trouble ended"));
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("commit", "One command, from the client to all state machines", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S2 is cut off.
                        isolate S2
                        # A client brings a command. It is in only one log, so it is not committed.
                        ask submit to S0
                        # S1 writes it to its disk, and answers.
                        until S1 S0 AppendEntriesReply
                        # Two disks of three have it: S0 commits it.
                        deliver S1 S0 AppendEntriesReply
                        # S2 is back.
                        heal
                        # The next messages bring S2 the entry, and tell both followers that it is committed.
                        run 200
                        """),
                new PreparedPlay("overwritten", "What a cut-off leader appends gives way", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S0 is cut off.
                        isolate S0
                        # It still takes a command, but cannot commit it.
                        ask submit to S0
                        # S1 campaigns.
                        timer S1
                        # S1 leads term 2.
                        run 50
                        # Its log and that of S0 differ at one index.
                        ask submit to S1
                        # S1 and S2 are a majority, and commit theirs.
                        run 150
                        # S0 is back.
                        heal
                        # S0 steps down, and its entry is overwritten. No client was told that it was committed.
                        run 300
                        """),
                new PreparedPlay("figure-8", "An entry on a majority is overwritten (figure 8 of the paper)", """
                        # S0 campaigns.
                        timer S0
                        # S0 leads term 1.
                        run 50
                        # S0 is cut off.
                        isolate S0
                        # It appends c1, which no other server gets.
                        ask submit to S0
                        # S1 campaigns.
                        timer S1
                        # S1 leads term 2.
                        run 50
                        # S1 is cut off too.
                        isolate S1
                        # It appends c2 at the same index.
                        ask submit to S1
                        # The messages with c2 are lost.
                        run 50
                        # S1 crashes.
                        crash S1
                        # S0 can reach S2 again.
                        heal
                        # S0 learns of term 2 and steps down.
                        run 120
                        # S0 campaigns again.
                        timer S0
                        # S0 leads term 3 and copies c1 to S2. A majority has c1, but it is of term 1 and is not committed.
                        run 150
                        # S0 crashes.
                        crash S0
                        # S1 restarts, with c2 on its disk.
                        boot S1
                        # S1 campaigns in term 3.
                        timer S1
                        # S2 has already voted in that term.
                        run 30
                        # S1 campaigns in term 4.
                        timer S1
                        # Its last entry has the higher term, so it wins, and c2 replaces c1 on S2.
                        run 150
                        """),
                new PreparedPlay("snapshot", "A follower has missed what the leader has discarded", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S2 is cut off.
                        isolate S2
                        # A client brings the first of five commands.
                        ask submit to S0
                        # The second command goes into the log of S0.
                        ask submit to S0
                        # So does the third, which S2 also misses.
                        ask submit to S0
                        # The fourth follows.
                        ask submit to S0
                        # With the fifth, the log is long enough for a snapshot.
                        ask submit to S0
                        # S0 and S1 commit them, and replace the entries by a snapshot.
                        run 120
                        # S2 is back, and needs entries that nobody has any more.
                        heal
                        # So the leader sends its snapshot.
                        until * S2 InstallSnapshot
                        # S2 takes the state as a whole.
                        deliver * S2 InstallSnapshot
                        """));
    }
}
