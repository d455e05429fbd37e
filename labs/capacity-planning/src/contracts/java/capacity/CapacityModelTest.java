package capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Engine;
import dev.assay.labs.capacity.FileStorage;
import dev.assay.labs.capacity.Hotel;
import dev.assay.labs.capacity.Key;
import dev.assay.labs.capacity.Music;
import dev.assay.labs.capacity.Payments;
import dev.assay.labs.capacity.Route;
import dev.assay.labs.capacity.model.Gauge;
import dev.assay.labs.capacity.model.Model;
import dev.assay.labs.capacity.model.Moment;
import dev.assay.labs.capacity.model.Run;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.labs.capacity.model.Services;
import dev.assay.labs.capacity.model.StorageTier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the fluid model with simulations of single requests, which share no code with it. Where the model has
 * thousands of requests a second, a simulation may have a fixed fraction of them, and of every capacity.
 */
class CapacityModelTest {
    private static final int PEAK_END = 15 * Moment.STEPS_PER_MINUTE - 1;

    private final Random random = new Random(7);

    @ParameterizedTest
    @ValueSource(doubles = {1_500, 2_000, 2_600})
    void theDelayOfAQueueIsThatOfItsSlowestRequest(double drain) {
        Payments.Workload workload = payments(3_000, 0.3, 1);
        Route charge = new Route.Queued(Key.PAYMENT, true, 9, 99, drain);
        Run run =
                run(workload, new Payments.Plan(99, sql(Key.PAYMENT, 99), primary(), charge, primary()), Scenario.PEAK);

        double free = 0;
        double worst = 0;
        for (double now = 0; now < 600; now += exponential(1.0 / 300)) {
            free = Math.max(free, now) + 10 / drain;
            worst = Math.max(worst, free - now);
        }
        assertEquals(worst, run.value(Gauge.DELAY, PEAK_END) - Catalog.QUEUE_DELAY_SECONDS, 0.05 * worst);
    }

    @Test
    void theCallsInFlightAreThoseOfRequestsThatWaitForTheProvider() {
        Payments.Plan plan = new Payments.Plan(20, sql(Key.PAYMENT, 99), primary(), primary(), primary());
        Run run = run(payments(1_000, 0.3, 10), plan, Scenario.SLOW);

        PriorityQueue<Double> ends = new PriorityQueue<>();
        List<Integer> inFlight = new ArrayList<>();
        for (double now = 0; now < 120; now += exponential(1.0 / 1_000)) {
            while (!ends.isEmpty() && ends.peek() <= now) {
                ends.remove();
            }
            ends.add(now + exponential(3));
            if (now > 30) {
                inFlight.add(ends.size());
            }
        }
        double mean = inFlight.stream().mapToInt(Integer::intValue).average().orElseThrow();
        assertEquals(mean, run.value(Gauge.CALLS, PEAK_END) * 20 * 500, 0.02 * mean);
    }

    @ParameterizedTest
    @CsvSource({"0.2, 6", "0.3, 4", "0.3, 2", "0.37, 3", "0.45, 3", "0.45, 2", "0.7, 2"})
    void retriesKeepAMachineDownInTheSameSettings(double averageLoad, double peakFactor) {
        Hotel.Workload workload = hotel(averageLoad * 8_000 * peakFactor, peakFactor, 3e6, 0.01);
        Run run = run(workload, new Hotel.Plan(99, sql(Key.HOTEL, 1), primary(), primary()), Scenario.PEAK);

        assertEquals(servedAtTheEnd(averageLoad, peakFactor) < 0.5, run.value(Gauge.FAILED, Moment.STEPS - 1) > 0.5);
    }

    /** A machine serves 200 requests a second, and queues at most 2 s of them. Clients wait 1 s, and try three times. */
    private double servedAtTheEnd(double averageLoad, double peakFactor) {
        record Try(double time, int number) {}
        PriorityQueue<Try> tries = new PriorityQueue<>(Comparator.comparingDouble(Try::time));
        for (double now = 0; now < 240; now += exponential(1 / (200 * averageLoad * (now < 60 ? peakFactor : 1)))) {
            tries.add(new Try(now, 1));
        }
        double free = 0;
        int served = 0;
        while (!tries.isEmpty()) {
            Try next = tries.remove();
            free = Math.min(Math.max(free, next.time()) + 1.0 / 200, next.time() + 2);
            if (free - next.time() <= 1) {
                served += next.time() >= 180 ? 1 : 0;
            } else if (next.number() < 3) {
                tries.add(new Try(next.time() + 1, next.number() + 1));
            }
        }
        return served / (60 * 200 * averageLoad);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.02, 0.3})
    void theBusiestShardGetsWhatHashingSendsToIt(double hot) {
        Hotel.Plan plan = new Hotel.Plan(99, sql(Key.HOTEL, 7), primary(), primary());
        Run run = run(hotel(8_000, 3, 3e6, hot), plan, Scenario.HOT);

        int[] requests = new int[7];
        for (int i = 0; i < 200_000; i++) {
            requests[random.nextDouble() < hot ? 0 : random.nextInt(7)]++;
        }
        assertEquals(
                Arrays.stream(requests).max().orElseThrow() / 200_000.0, run.value(Gauge.DATABASE, PEAK_END), 0.005);
    }

    @Test
    void aCacheWithTheRequiredRoomMissesOnlyUnpopularEntries() {
        Hotel.Plan plan = new Hotel.Plan(99, sql(Key.HOTEL, 1), new Route.Cached(3, 1e9), primary());
        Run run = run(hotel(16_000, 3, 10e6, 0.01), plan, Scenario.PEAK);

        IntSupplier keys = () -> random.nextDouble() < 0.95 ? random.nextInt(10_000) : 10_000 + random.nextInt(1 << 30);
        assertEquals(lruMissRatio(15_000, keys), run.value(Gauge.DATABASE, PEAK_END), 0.003);
        assertTrue(lruMissRatio(10_000, keys) > 0.1, "a cache without spare room would do as well");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200})
    void aCacheRefillsAtMostAFifthSoonerThanARealOne(int limit) {
        Hotel.Plan plan = new Hotel.Plan(99, sql(Key.HOTEL, 9), new Route.Cached(9, 100 * limit), primary());
        Run run = run(hotel(78_000, 3, 3e6, 0.01), plan, Scenario.COLD);
        long modelledSteps = IntStream.range(0, Moment.STEPS)
                .filter(step -> run.value(Gauge.FAILED, step) > 0)
                .count();

        BitSet cached = new BitSet();
        int steps = 0;
        while (missesInTenSeconds(cached, 10 * limit) > 10 * limit) {
            steps++;
        }
        assertTrue(
                modelledSteps <= steps && modelledSteps >= 0.8 * steps, modelledSteps + " steps instead of " + steps);
    }

    private int missesInTenSeconds(BitSet cached, int allowed) {
        int misses = 0;
        for (int i = 0; i < 7_800; i++) {
            boolean isPopular = random.nextDouble() < 0.95;
            int key = random.nextInt(30_000);
            if (!isPopular || !cached.get(key)) {
                misses++;
                if (isPopular && misses <= allowed) {
                    cached.set(key);
                }
            }
        }
        return misses;
    }

    @ParameterizedTest
    @EnumSource(Music.CacheSize.class)
    void anEdgeCacheMissesLikeAnLruCache(Music.CacheSize size) {
        double[] sums = new double[100_000];
        Arrays.setAll(sums, rank -> Math.pow(rank + 1, -1.3));
        Arrays.parallelPrefix(sums, Double::sum);
        IntSupplier tracks = () -> Arrays.binarySearch(sums, random.nextDouble() * sums[sums.length - 1]);

        assertEquals(lruMissRatio((int) (size.share() * sums.length), tracks), size.missRatio(), 0.002);
    }

    /** Measures after the cache has filled. */
    private static double lruMissRatio(int size, IntSupplier keys) {
        LinkedHashMap<Integer, Boolean> cache = new LinkedHashMap<>(16, 0.75f, true);
        while (cache.size() < size) {
            cache.put(keys.getAsInt(), true);
        }
        int misses = 0;
        for (int i = 0; i < 300_000; i++) {
            if (cache.put(keys.getAsInt(), true) == null) {
                misses++;
                cache.pollFirstEntry();
            }
        }
        return misses / 300_000.0;
    }

    @ParameterizedTest
    @EnumSource(names = {"THREE_COPIES", "CODE_6_3"})
    void downloadsWithoutAZoneReadWhatRestoringTheirPartsTakes(FileStorage.Redundancy redundancy) {
        FileStorage.Workload oneGigabytePerSecond = new FileStorage.Workload(1, 0, 86.4, 8, 1, 1);
        Model model = new StorageTier(oneGigabytePerSecond, new FileStorage.Plan(30, redundancy));
        Run run = Run.of(model, oneGigabytePerSecond, Scenario.ZONE);

        int partsRead = 0;
        for (int download = 0; download < 100_000; download++) {
            int machine = (random.nextInt(30) + random.nextInt(redundancy.neededParts())) % 30;
            partsRead += machine % 3 == 0 ? redundancy.neededParts() : 1;
        }
        assertEquals(partsRead / 100_000.0 / 20, run.value(Gauge.STORAGE, PEAK_END), 0.002);
    }

    /** The curve in the handout, which is the reason for the limit of 80 %. */
    @ParameterizedTest
    @CsvSource({"0.5, 4.6", "0.8, 4.7", "0.9, 5.2", "0.95, 7.2"})
    void sixteenCoresAnswerInTheHandoutsTimes(double load, double slowestPercentInServiceTimes) {
        PriorityQueue<Double> free = new PriorityQueue<>(Collections.nCopies(16, 0.0));
        double[] times = new double[500_000];
        double now = 0;
        for (int i = 0; i < times.length; i++) {
            now += exponential(1 / (16 * load));
            double done = Math.max(now, free.remove()) + exponential(1);
            free.add(done);
            times[i] = done - now;
        }
        Arrays.sort(times);
        assertEquals(slowestPercentInServiceTimes, times[495_000], 0.12 * slowestPercentInServiceTimes);
    }

    private double exponential(double mean) {
        return -mean * StrictMath.log(1 - random.nextDouble());
    }

    private static Payments.Workload payments(double peakPerSecond, double providerSeconds, double slowdown) {
        return new Payments.Workload(peakPerSecond / 5 * 86_400, 1, 1, providerSeconds, slowdown, 0.3, 3_600, 5, 1);
    }

    private static Hotel.Workload hotel(double peakPerSecond, double peakFactor, double popularEntries, double hot) {
        return new Hotel.Workload(
                peakPerSecond / peakFactor * 86_400, 1, popularEntries, 0.95, 1, hot, 0.4, 60, peakFactor, 1);
    }

    private static Run run(Payments.Workload workload, Payments.Plan plan, Scenario scenario) {
        return Run.of(Services.payments(workload, plan), workload, scenario);
    }

    private static Run run(Hotel.Workload workload, Hotel.Plan plan, Scenario scenario) {
        return Run.of(Services.hotel(workload, plan), workload, scenario);
    }

    private static Database sql(Key key, int shards) {
        return new Database(Engine.SQL, key, shards, 2, true);
    }

    private static Route primary() {
        return new Route.Primary();
    }
}
