package transactions;

import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Time;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import transactions.Messages.*;

final class TransactionCoordinator implements Coordinator {
    private final Groups groups;
    private final Time time;
    private List<Integer> owners = List.of();

    TransactionCoordinator(Groups groups, Time time) {
        this.groups = groups;
        this.time = time;
    }

    @Override
    public Map<String, String> execute(Transaction transaction) {
        Map<String, String> reads = new TreeMap<>();
        for (int shard : transaction.shards()) {
            Record answer = send(new Lock(shard, transaction));
            while (answer instanceof HeldBy held) {
                execute(held.holder()); // it can only be blocked in a higher shard, so the recursion ends
                answer = send(new Lock(shard, transaction));
            }
            if (answer instanceof Applied applied) {
                if (applied.number() > transaction.number()) {
                    return null;
                }
                reads = applied.reads();
                break;
            }
            reads.putAll(((Locked) answer).values());
        }
        for (int shard : transaction.shards()) {
            send(new Apply(shard, transaction, reads));
        }
        return reads;
    }

    private Record send(Request request) {
        for (boolean isRetry = false; ; isRetry = true) {
            try {
                if (isRetry || owners.isEmpty()) {
                    owners = groups.owners();
                }
                Record answer = groups.ask(owners.get(request.shard()), (Record) request);
                if (!(answer instanceof WrongGroup)) {
                    return answer;
                }
            } catch (PortException failed) {
                time.sleep(200);
            }
        }
    }
}
