package dev.assay.labs.raftkv.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** For {@code assay explore}: three servers that have just booted, and clients that read and write one key. */
public final class Plays implements Playground<RaftKeyValueSolution> {
    @Override
    public void open(RaftKeyValueSolution solution, Schedule schedule, ClientMoves clients) {
        KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
        workload.group().judgeSnapshots().world().bootAll();
        offer(workload, clients);
    }

    /** Adds what clients can ask of a group, and the check for the end of a run. */
    public static void offer(KeyValueWorkload workload, ClientMoves clients) {
        ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group();
        List<ClientRequest<KeyCommand, KeyAnswer>> requests = new ArrayList<>();
        for (int id : IntStream.range(0, group.size()).toArray()) {
            BooleanSupplier runs = () -> group.world().isAlive(id);
            Consumer<KeyCommand> ask = command -> requests.add(group.ask(id, requests.size() + 1, command));
            clients.request(
                    "put at S" + id, runs, () -> ask.accept(new Put("x", "v" + requests.size(), version(requests))));
            clients.request("stale put at S" + id, runs, () -> ask.accept(new Put("x", "stale", 0)));
            clients.request("get at S" + id, runs, () -> ask.accept(new Get("x")));
        }
        clients.check("all answers are linearizable", workload::finish);
    }

    /** The latest version that any client has been told. */
    private static long version(List<ClientRequest<KeyCommand, KeyAnswer>> requests) {
        return requests.stream()
                .filter(request -> request.is(ReplyStatus.DONE))
                .mapToLong(request -> request.answer.current().version())
                .max()
                .orElse(0);
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("stale-read", "A leader that was replaced is asked to read", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S0 is cut off, and goes on believing that it leads.
                        isolate S0
                        # S1 campaigns.
                        timer S1
                        # S1 leads term 2.
                        run 50
                        # A client writes.
                        ask put at S1
                        # The write is committed, and the client is told so.
                        run 150
                        # Another client reads at S0, whose machine has the old value. S0 must not answer from it.
                        ask get at S0
                        # S0 is back.
                        heal
                        # It steps down, and its client has to ask elsewhere.
                        run 300
                        # The check sends further commands. S0 has answered UNKNOWN, never the old value.
                        check all answers are linearizable
                        """),
                new PreparedPlay("replaced-entry", "Another command is committed at the index of a request", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S0 is cut off.
                        isolate S0
                        # It takes a write, and waits for its index to be committed.
                        ask put at S0
                        # S1 campaigns.
                        timer S1
                        # S1 leads term 2.
                        run 50
                        # Another write gets the same index.
                        ask put at S1
                        # That one is committed.
                        run 150
                        # S0 is back.
                        heal
                        # S0 executes the entry at that index. Its answer belongs to another client.
                        run 300
                        # The check sends further commands. S0 has answered UNKNOWN, not the other client's result.
                        check all answers are linearizable
                        """));
    }
}
