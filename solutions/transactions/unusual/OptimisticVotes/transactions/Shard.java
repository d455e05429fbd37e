package transactions;

import dev.assay.labs.transactions.Shards;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import transactions.Messages.*;

/** Each map but the first has one entry for each client. Ballots up to a client's floor get no new yes vote. */
record Shard(
        Map<String, String> data, Map<String, Intent> prepared, Map<String, Intent> committed, Map<String, Ballot> floors) {
    static Shard empty() {
        return new Shard(Map.of(), Map.of(), Map.of(), Map.of());
    }

    Shard mutableCopy() {
        return new Shard(new TreeMap<>(data), new TreeMap<>(prepared), new TreeMap<>(committed), new TreeMap<>(floors));
    }

    Record apply(Request request) {
        return switch (request) {
            case Read read -> read(read);
            case Prepare prepare -> prepare(prepare.shard(), prepare.intent());
            case Inquire inquire -> hasVotedYes(inquire.intent()) ? yes() : no(inquire.intent(), Optional.empty());
            case Settle settle -> settle(settle.shard(), settle.intent(), settle.commit());
        };
    }

    private boolean hasCommitted(String client, long number) {
        return committed.containsKey(client) && committed.get(client).ballot().number() >= number;
    }

    private Record read(Read read) {
        if (hasCommitted(read.client(), read.number())) {
            return new Committed(committed.get(read.client()));
        }
        Map<String, String> values = new TreeMap<>();
        read.keys().forEach(key -> values.put(key, data.getOrDefault(key, "")));
        Ballot floor = floors.get(read.client());
        return new Values(values, floor != null && floor.number() == read.number() ? floor.round() : 0);
    }

    private boolean hasVotedYes(Intent intent) {
        return isIn(prepared, intent) || isIn(committed, intent);
    }

    private static boolean isIn(Map<String, Intent> intents, Intent intent) {
        return intents.containsKey(intent.client()) && intents.get(intent.client()).ballot().equals(intent.ballot());
    }

    private Vote prepare(int shard, Intent intent) {
        if (hasVotedYes(intent)) {
            return yes();
        }
        Ballot floor = floors.get(intent.client());
        if (hasCommitted(intent.client(), intent.ballot().number())
                || floor != null && floor.compareTo(intent.ballot()) >= 0) {
            return no(intent, Optional.empty());
        }
        for (Intent other : prepared.values()) {
            if (other.client().equals(intent.client()) || overwrites(shard, other, intent) || overwrites(shard, intent, other)) {
                return no(intent, Optional.of(other));
            }
        }
        for (String key : intent.reads().keySet()) {
            if (Shards.of(key) == shard && !data.getOrDefault(key, "").equals(intent.reads().get(key))) {
                return no(intent, Optional.empty());
            }
        }
        prepared.put(intent.client(), intent);
        return yes();
    }

    private static boolean overwrites(int shard, Intent writer, Intent other) {
        return writer.writes().keySet().stream()
                .anyMatch(key -> Shards.of(key) == shard
                        && (other.reads().containsKey(key) || other.writes().containsKey(key)));
    }

    private static Vote yes() {
        return new Vote(true, Optional.empty());
    }

    private Vote no(Intent intent, Optional<Intent> blocker) {
        raiseFloor(intent);
        return new Vote(false, blocker);
    }

    private void raiseFloor(Intent intent) {
        floors.merge(intent.client(), intent.ballot(), (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    private Settled settle(int shard, Intent intent, boolean commit) {
        raiseFloor(intent);
        if (isIn(prepared, intent)) {
            prepared.remove(intent.client());
            if (commit) {
                committed.put(intent.client(), intent);
                intent.writes().forEach((key, value) -> {
                    if (Shards.of(key) == shard) {
                        data.put(key, value);
                    }
                });
            }
        }
        return new Settled();
    }
}
