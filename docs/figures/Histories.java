import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.simulator.Violation;
import dev.assay.simulator.history.KeyValueHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Measures how long it takes to judge a history of 1,000 operations of ten clients on one key, and to explain one
 * with a stale read. From the root of a built checkout, with the child's compiler:
 * {@code java -XX:TieredStopAtLevel=1 -cp 'grader/cli/target/assay/box/*' docs/figures/Histories.java}.
 */
final class Histories {
    private static final int CLIENTS = 10;
    private static final int OPERATIONS = 1_000;
    private static final int WARM_UP = 10;
    private static final int HISTORIES = 30;

    private record Call(String client, long called, long effect, long answered) {}

    public static void main(String[] unused) {
        for (boolean isStale : new boolean[] {false, true}) {
            double[] millis = new double[HISTORIES];
            for (int seed = -WARM_UP; seed < HISTORIES; seed++) {
                millis[Math.max(0, seed)] = millis(history(new SplittableRandom(seed), isStale), isStale);
            }
            Arrays.sort(millis);
            System.out.printf(Locale.ROOT, "%-9s median %.1f ms, slowest %.1f ms%n",
                    isStale ? "explained" : "judged", millis[HISTORIES / 2], millis[HISTORIES - 1]);
        }
    }

    private static double millis(KeyValueHistory history, boolean isStale) {
        long start = System.nanoTime();
        boolean isFound = false;
        try {
            history.requireLinearizable("linearizable");
        } catch (Violation expected) {
            isFound = true;
        }
        if (isFound != isStale) {
            throw new IllegalStateException("the verdict is wrong");
        }
        return (System.nanoTime() - start) / 1e6;
    }

    /** Half reads, half writes, of which a quarter is refused. The stale read is somewhere after the first tenth. */
    private static KeyValueHistory history(SplittableRandom random, boolean isStale) {
        List<Call> calls = new ArrayList<>();
        long[] free = new long[CLIENTS];
        for (int i = 0; i < OPERATIONS; i++) {
            long called = free[i % CLIENTS] + random.nextInt(1, 20);
            long effect = called + random.nextInt(1, 20);
            free[i % CLIENTS] = effect + random.nextInt(1, 20);
            calls.add(new Call("c" + i % CLIENTS, called, effect, free[i % CLIENTS]));
        }
        calls.sort(Comparator.comparingLong(Call::effect));
        Call stale = isStale ? calls.get(random.nextInt(OPERATIONS / 10, OPERATIONS)) : null;
        KeyValueHistory history = new KeyValueHistory();
        long version = 0;
        for (Call call : calls) {
            if (call == stale || random.nextBoolean()) {
                long read = call == stale ? version / 2 : version;
                history.get(call.client(), "k", call.called(), call.answered(), new Versioned<>(read, value(read)));
            } else if (version > 0 && random.nextInt(4) == 0) {
                history.put(call.client(), "k", "late", version - 1, call.called(), call.answered(), PutResult.REFUSED);
            } else {
                String next = value(version + 1);
                history.put(call.client(), "k", next, version++, call.called(), call.answered(), PutResult.DONE);
            }
        }
        return history;
    }

    private static String value(long version) {
        return version == 0 ? "" : "v" + version;
    }
}
