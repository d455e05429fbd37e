package transactions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

final class Messages {
    private Messages() {}

    /** Orders the attempts of one client. */
    record Ballot(long number, int round, String nonce) implements Comparable<Ballot> {
        @Override
        public int compareTo(Ballot other) {
            return Comparator.comparingLong(Ballot::number)
                    .thenComparingInt(Ballot::round)
                    .thenComparing(Ballot::nonce)
                    .compare(this, other);
        }
    }

    /** An attempt, with its reads and writes in all shards. */
    record Intent(
            String client, Ballot ballot, List<Integer> shards, Map<String, String> reads, Map<String, String> writes) {}

    sealed interface Request {
        int shard();
    }

    record Read(int shard, String client, long number, Set<String> keys) implements Request {}

    record Prepare(int shard, Intent intent) implements Request {}

    record Inquire(int shard, Intent intent) implements Request {}

    record Settle(int shard, Intent intent, boolean commit) implements Request {}

    /** The round is the highest one of this transaction that the shard refuses. */
    record Values(Map<String, String> values, int round) {}

    record Committed(Intent intent) {}

    record Vote(boolean yes, Optional<Intent> blocker) {}

    record Settled() {}

    record WrongGroup() {}
}
