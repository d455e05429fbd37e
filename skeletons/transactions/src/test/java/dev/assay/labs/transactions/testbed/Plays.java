package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Transfer;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: two clients that transfer money between the keys a and b, which are in different groups. */
public final class Plays implements Playground<TransactionsSolution> {
    private static final int MAX_RETRIES = 4;

    @Override
    public void open(TransactionsSolution solution, Schedule schedule, ClientMoves clients) {
        TransactionSystem system =
                new TransactionSystem(schedule, Deployment.of(solution).withOwners(List.of(2, 1, 2, 2, 2, 2)));
        offer(system, clients, "teller", new Transfer("a", "b", 10));
        offer(system, clients, "rival", new Transfer("b", "a", 1));
        ShardedGroups groups = system.groups();
        for (String key : List.of("a", "b")) {
            int shard = Shards.of(key);
            clients.request(
                    "move the shard of " + key,
                    () -> groups.move(shard, groups.owners().get(shard) == 1 ? 2 : 1));
        }
        clients.request(
                "repeat all requests", () -> groups.requestCount() > 0, () -> groups.repeat(0, groups.requestCount()));
        system.world().checkInPlays(system.history()::requireSerializable);
        clients.check("all transactions end and are serializable", system::finish);
    }

    private static void offer(TransactionSystem system, ClientMoves clients, String name, Program transfer) {
        TransactionClient client = system.client(name);
        List<Execution> retries = new ArrayList<>();
        clients.request(name + " transfers", () -> !client.isWaiting(), () -> client.begin(transfer));
        clients.request(name + " reads", () -> !client.isWaiting(), () -> client.begin(get("a", "b")));
        clients.request(
                name + " retries",
                () -> client.isWaiting() && retries.size() < MAX_RETRIES,
                () -> retries.add(client.retry()));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "teller-1", "coordinator",
                "teller-2", "coordinator",
                "rival-1", "coordinator",
                "auditor-1", "coordinator of the final read",
                "teller transfers", "teller transfers 10 from a to b",
                "rival transfers", "rival transfers 1 from b to a");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("dead-coordinator", "A coordinator crashes in the middle of a transaction", """
                        # The teller transfers 10 from a, in group 1, to b, in group 2.
                        ask teller transfers
                        # The coordinator is about to send its first request to group 2.
                        until teller-1 group2
                        # The request is executed, and the coordinator crashes. Which keys are locked now?
                        die-after teller-1
                        # Another client wants to read both keys.
                        ask rival reads
                        # Its coordinator has to find out what became of the transfer.
                        run 3000
                        # The teller has no answer, and retries with a new coordinator.
                        ask teller retries
                        # The money must be transferred exactly once.
                        check all transactions end and are serializable
                        """),
                new PreparedPlay("slow-coordinator", "A paused coordinator resumes after a shard has moved", """
                        # The teller transfers 10 from a, in group 1, to b, in group 2.
                        ask teller transfers
                        # The coordinator is about to send its first request to group 2.
                        until teller-1 group2
                        # It pauses. To everyone else, this looks like a crash.
                        hold teller-1
                        # The shard of key a moves to group 2, with any locks that it has.
                        ask move the shard of a
                        # Another client transfers 1 in the opposite direction.
                        ask rival transfers
                        # Its coordinator must not wait for the paused one forever.
                        run 3000
                        # The first coordinator resumes. What it has read may be out of date.
                        release teller-1
                        # Both transfers must take effect.
                        check all transactions end and are serializable
                        """));
    }
}
