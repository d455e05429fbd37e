package transactions;

import dev.assay.labs.transactions.Shards;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class Messages {
    private Messages() {}

    /** One grant of a lock. */
    record Grant(String key, long token) {}

    /** A lock on a key. The lock on the primary key names no primary. */
    record Lock(Grant grant, String client, String attempt, Optional<Grant> primary) {}

    /** The record of a client's latest commit, in the shard of its primary key. */
    record Outcome(long number, List<Grant> grants, Map<String, String> reads, Map<String, String> writes) {}

    sealed interface Request {
        String key();

        default int shard() {
            return Shards.of(key());
        }
    }

    record Acquire(String key, String client, long number, String attempt, Optional<Grant> primary) implements Request {}

    record Commit(String key, String client, Outcome outcome) implements Request {}

    record Abort(String key, String client, Grant primary) implements Request {}

    record Unlock(String key, long token, Optional<String> value) implements Request {}

    record Granted(Grant grant, String value) {}

    record Aborted() {}

    record Unlocked() {}

    record WrongGroup() {}
}
