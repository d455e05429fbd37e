package transactions;

import dev.assay.labs.transactions.Transaction;
import java.util.Map;

final class Messages {
    private Messages() {}

    sealed interface Request {
        int shard();
    }

    record Lock(int shard, Transaction transaction) implements Request {}

    record Apply(int shard, Transaction transaction, Map<String, String> reads) implements Request {}

    record Locked(Map<String, String> values) {}

    record HeldBy(Transaction holder) {}

    /** A client's latest transaction that a shard has applied, with what it read in all shards. */
    record Applied(long number, Map<String, String> reads) {}

    record WrongGroup() {}
}
