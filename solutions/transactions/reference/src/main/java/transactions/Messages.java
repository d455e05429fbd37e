package transactions;

import java.util.Map;
import java.util.Set;

/** The requests and answers between coordinators and groups. */
final class Messages {
    private Messages() {}

    // BEGIN SOLUTION
    // STUB: // TODO Define a record for each request and each answer, such as: record Read(int shard, String key) {}
    /** One try to commit a transaction. Its decision is recorded in its home shard. */
    record Attempt(String client, long number, int round, int home) {
        /** Compares two attempts of one client. */
        boolean isAfter(Attempt other) {
            return number != other.number ? number > other.number : round > other.round;
        }
    }

    enum Decision { OPEN, COMMIT, ABORT }

    sealed interface Request {
        int shard();
    }

    /** Opens an attempt or joins the open one. The answer is the status of the client's latest attempt. */
    record Begin(int shard, String client, long number) implements Request {}

    /** Locks keys and reads them. The answer is Prepared, Blocked or TooLate. */
    record Prepare(int shard, Attempt attempt, Set<String> reads, Set<String> writes) implements Request {}

    /** Proposes a decision. The answer is the status with the decision that counts. */
    record Decide(int shard, Status proposal) implements Request {}

    /** Applies a decision and releases the attempt's locks. */
    record Finish(int shard, Attempt attempt, Decision decision, Map<String, String> writes) implements Request {}

    /** What the home shard knows about an attempt. Only a committed attempt has reads and writes. */
    record Status(Attempt attempt, Decision decision, Map<String, String> reads, Map<String, String> writes) {
        static Status of(Attempt attempt, Decision decision) {
            return new Status(attempt, decision, Map.of(), Map.of());
        }
    }

    record Prepared(Map<String, String> values) {}

    record Blocked(Attempt holder) {}

    record TooLate() {}

    record Finished() {}

    record WrongGroup() {}
    // END SOLUTION
}
