package transactions;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import transactions.Messages.*;

/** The tokens are the number of grants of each key so far. */
record Shard(Map<String, String> data, Map<String, Lock> locks, Map<String, Long> tokens, Map<String, Outcome> outcomes) {
    static Shard empty() {
        return new Shard(Map.of(), Map.of(), Map.of(), Map.of());
    }

    Shard mutableCopy() {
        return new Shard(new HashMap<>(data), new HashMap<>(locks), new HashMap<>(tokens), new HashMap<>(outcomes));
    }

    Record apply(Request request) {
        return switch (request) {
            case Acquire acquire -> acquire(acquire);
            case Commit(String key, String client, Outcome outcome) -> {
                Grant primary = outcome.grants().getFirst();
                if (unlock(key, primary.token(), Optional.ofNullable(outcome.writes().get(key)))) {
                    outcomes.put(client, outcome);
                }
                yield outcomeOf(client, primary);
            }
            case Abort(String key, String client, Grant primary) -> {
                unlock(key, primary.token(), Optional.empty());
                yield outcomeOf(client, primary);
            }
            case Unlock(String key, long token, Optional<String> value) -> {
                unlock(key, token, value);
                yield new Unlocked();
            }
        };
    }

    private Record acquire(Acquire request) {
        Outcome latest = outcomes.get(request.client());
        if (request.primary().isEmpty() && latest != null && latest.number() >= request.number()) {
            return latest;
        }
        Lock lock = locks.computeIfAbsent(request.key(), key -> new Lock(
                new Grant(key, tokens.merge(key, 1L, Long::sum)), request.client(), request.attempt(), request.primary()));
        return lock.attempt().equals(request.attempt())
                ? new Granted(lock.grant(), data.getOrDefault(request.key(), ""))
                : lock;
    }

    private boolean unlock(String key, long token, Optional<String> value) {
        boolean isHeld = locks.containsKey(key) && locks.get(key).grant().token() == token;
        if (isHeld) {
            locks.remove(key);
            value.ifPresent(written -> data.put(key, written));
        }
        return isHeld;
    }

    private Record outcomeOf(String client, Grant primary) {
        Outcome latest = outcomes.get(client);
        return latest != null && latest.grants().getFirst().equals(primary) ? latest : new Aborted();
    }
}
