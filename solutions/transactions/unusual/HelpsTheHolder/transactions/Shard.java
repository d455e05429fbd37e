package transactions;

import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import transactions.Messages.*;

record Shard(Map<String, String> data, Map<String, Transaction> locks, Map<String, Applied> applied) {
    static Shard empty() {
        return new Shard(Map.of(), Map.of(), Map.of());
    }

    Shard mutableCopy() {
        return new Shard(new TreeMap<>(data), new TreeMap<>(locks), new TreeMap<>(applied));
    }

    Record apply(Request request) {
        return switch (request) {
            case Lock lock -> lock(lock.transaction(), keysIn(lock.shard(), lock.transaction()));
            case Apply apply -> write(apply.transaction(), keysIn(apply.shard(), apply.transaction()), apply.reads());
        };
    }

    private static List<String> keysIn(int shard, Transaction transaction) {
        return transaction.keys().stream().filter(key -> Shards.of(key) == shard).toList();
    }

    private boolean isApplied(Transaction transaction) {
        Applied latest = applied.get(transaction.client());
        return latest != null && latest.number() >= transaction.number();
    }

    private Record lock(Transaction transaction, List<String> keys) {
        if (isApplied(transaction)) {
            return applied.get(transaction.client());
        }
        for (String key : keys) {
            Transaction holder = locks.get(key);
            if (holder != null && !holder.client().equals(transaction.client())) {
                return new HeldBy(holder);
            }
        }
        Map<String, String> values = new TreeMap<>();
        for (String key : keys) {
            locks.put(key, transaction);
            values.put(key, data.getOrDefault(key, ""));
        }
        values.keySet().retainAll(transaction.reads());
        return new Locked(values);
    }

    private Applied write(Transaction transaction, List<String> keys, Map<String, String> reads) {
        if (!isApplied(transaction)) {
            Map<String, String> writes = transaction.run(reads);
            for (String key : keys) {
                locks.remove(key);
                if (writes.containsKey(key)) {
                    data.put(key, writes.get(key));
                }
            }
            applied.put(transaction.client(), new Applied(transaction.number(), reads));
        }
        return applied.get(transaction.client());
    }
}
