package transactions;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import transactions.Messages.*;

final class TransactionCoordinator implements Coordinator {
    private static final long RECOVER_AFTER_MILLIS = 400;

    private final Groups groups;
    private final Time time;
    private final Ids ids;
    private final Random random = new Random();
    private List<Integer> owners;

    TransactionCoordinator(Groups groups, Time time, Ids ids) {
        this.groups = groups;
        this.time = time;
        this.ids = ids;
    }

    @Override
    public Map<String, String> execute(Transaction transaction) {
        List<Integer> shards = List.copyOf(transaction.shards());
        Map<Ballot, Long> firstMet = new HashMap<>();
        while (true) {
            Map<String, String> reads = new TreeMap<>();
            int round = 0;
            for (int shard : shards) {
                Set<String> keys = new TreeSet<>(transaction.reads());
                keys.removeIf(key -> Shards.of(key) != shard);
                Record answer = send(new Read(shard, transaction.client(), transaction.number(), keys));
                if (answer instanceof Committed(Intent earlier)) {
                    if (earlier.ballot().number() > transaction.number()) {
                        throw new IllegalStateException("the client has moved on");
                    }
                    settle(earlier, true);
                    return earlier.reads();
                }
                reads.putAll(((Values) answer).values());
                round = Math.max(round, ((Values) answer).round());
            }
            Ballot ballot = new Ballot(transaction.number(), round + 1, ids.next());
            Intent intent = new Intent(transaction.client(), ballot, shards, reads, transaction.run(reads));
            Vote vote = collectVotes(intent);
            settle(intent, vote.yes());
            if (vote.yes()) {
                return reads;
            }
            Intent blocker = vote.blocker().orElse(null);
            if (blocker != null
                    && time.now() - firstMet.computeIfAbsent(blocker.ballot(), _ -> time.now()) >= RECOVER_AFTER_MILLIS) {
                recover(blocker);
            } else {
                time.sleep(20 + random.nextInt(300));
            }
        }
    }

    private Vote collectVotes(Intent intent) {
        Vote vote = null;
        for (int shard : intent.shards()) {
            vote = (Vote) send(new Prepare(shard, intent));
            if (!vote.yes()) {
                break;
            }
        }
        return vote;
    }

    private void recover(Intent intent) {
        settle(intent, intent.shards().stream().allMatch(shard -> ((Vote) send(new Inquire(shard, intent))).yes()));
    }

    private void settle(Intent intent, boolean commit) {
        intent.shards().forEach(shard -> send(new Settle(shard, intent, commit)));
    }

    private Record send(Request request) {
        for (long pauseMillis = 10; ; pauseMillis = Math.min(2 * pauseMillis, 2_000)) {
            try {
                owners = owners != null ? owners : groups.owners();
                Record answer = groups.ask(owners.get(request.shard()), (Record) request);
                if (!(answer instanceof WrongGroup)) {
                    return answer;
                }
            } catch (OutcomeUnknown | Unavailable failed) {
                time.sleep(pauseMillis);
            }
            owners = null;
        }
    }
}
