// BEGIN SOLUTION
package transactions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import transactions.Messages.*;

/**
 * Everything that belongs to one shard, and moves with it.
 *
 * @param locks the requests that hold locks
 * @param fences for each client, the latest attempt that has finished here
 * @param statuses for each client, the latest attempt whose home this is
 */
record Shard(Map<String, String> data, List<Prepare> locks, Map<String, Attempt> fences, Map<String, Status> statuses) {
    static Shard empty() {
        return new Shard(Map.of(), List.of(), Map.of(), Map.of());
    }

    Shard mutableCopy() {
        return new Shard(new HashMap<>(data), new ArrayList<>(locks), new HashMap<>(fences), new HashMap<>(statuses));
    }

    Status begin(Begin begin) {
        Status latest = statuses.get(begin.client());
        if (latest == null || latest.attempt().number() < begin.number()) {
            open(begin, 1);
        } else if (latest.attempt().number() == begin.number() && latest.decision() == Decision.ABORT) {
            open(begin, latest.attempt().round() + 1);
        }
        return statuses.get(begin.client());
    }

    private void open(Begin begin, int round) {
        Attempt attempt = new Attempt(begin.client(), begin.number(), round, begin.shard());
        statuses.put(begin.client(), Status.of(attempt, Decision.OPEN));
    }

    Record prepare(Prepare prepare) {
        Attempt attempt = prepare.attempt();
        if (isFenced(attempt)) {
            return new TooLate();
        }
        if (!locks.contains(prepare)) {
            for (Prepare lock : locks) {
                if (conflict(lock, prepare)) {
                    return new Blocked(lock.attempt());
                }
            }
            locks.add(prepare);
        }
        Map<String, String> values = new TreeMap<>();
        prepare.reads().forEach(key -> values.put(key, data.getOrDefault(key, "")));
        return new Prepared(values);
    }

    private boolean isFenced(Attempt attempt) {
        Attempt fence = fences.get(attempt.client());
        return fence != null && !attempt.isAfter(fence);
    }

    private static boolean conflict(Prepare held, Prepare wanted) {
        return !Collections.disjoint(held.writes(), wanted.writes())
                || !Collections.disjoint(held.writes(), wanted.reads())
                || !Collections.disjoint(held.reads(), wanted.writes());
    }

    Status decide(Status proposal) {
        Attempt attempt = proposal.attempt();
        Status latest = statuses.get(attempt.client());
        if (!latest.attempt().equals(attempt)) {
            // A replaced attempt was aborted, or has finished in every shard. An abort is harmless in both cases.
            return Status.of(attempt, Decision.ABORT);
        }
        if (latest.decision() == Decision.OPEN) {
            statuses.put(attempt.client(), proposal);
        }
        return statuses.get(attempt.client());
    }

    Finished finish(Finish finish) {
        Attempt attempt = finish.attempt();
        for (Prepare lock : locks) {
            if (lock.attempt().equals(attempt) && finish.decision() == Decision.COMMIT) {
                lock.writes().forEach(key -> data.put(key, finish.writes().get(key)));
            }
        }
        if (!isFenced(attempt)) {
            fences.put(attempt.client(), attempt);
        }
        // This also drops the locks that earlier, aborted attempts of the client have left behind.
        locks.removeIf(lock -> isFenced(lock.attempt()));
        return new Finished();
    }
}
// END SOLUTION
