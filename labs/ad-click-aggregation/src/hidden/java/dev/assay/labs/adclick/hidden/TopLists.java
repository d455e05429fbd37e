package dev.assay.labs.adclick.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.AdCount;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Reducer;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.TopN;
import dev.assay.labs.adclick.testbed.Compared;
import dev.assay.labs.adclick.testbed.Orderings;
import dev.assay.simulator.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Adding up what partitions have counted of ads that are spread over them. */
@Part(id = "E", title = "Hot ads")
final class TopLists {
    private static final long NOON = 43_200_000;
    private static final AdConfig CONFIG = AdConfig.standard(List.of());

    /** Not the standard: a window is complete 50 s after its beginning, not 115 s. */
    private static final AdConfig SOON = new AdConfig(20_000, 5_000, 30_000, 300_000, 600_000, List.of());

    private static Row row(int partition, String ad, long window, int filter, Tier tier, long count) {
        return new Row(partition, new RowKey(ad, window, filter), tier, count);
    }

    @Test
    @Check(
            id = "E3",
            title = "Top lists of ads that are spread over partitions",
            points = 2,
            schedules = 30,
            hint = "Add up the FINAL rows of all partitions before you select the top ads. Take the window length and"
                    + " the lateness from AdConfig.",
            hintFor = "top")
    void tops(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("results");
            int partitions = 1 + random.nextInt(4);
            int n = new int[] {1, 3, 10}[random.nextInt(3)];
            List<Deque<Result>> streams = new ArrayList<>();
            TreeMap<Long, TreeMap<Integer, TreeMap<String, Long>>> truth = new TreeMap<>();
            for (int partition = 0; partition < partitions; partition++) {
                streams.add(stream(random, partition, truth));
            }
            Reducer reducer = solution.reducer(SOON, partitions, n);
            long[] watermarks = new long[partitions];
            Arrays.fill(watermarks, Long.MIN_VALUE);
            while (streams.stream().anyMatch(stream -> !stream.isEmpty())) {
                Deque<Result> stream = streams.get(random.nextInt(partitions));
                if (stream.isEmpty()) {
                    continue;
                }
                Result next = stream.remove();
                if (next instanceof Progress progress) {
                    watermarks[progress.partition()] = progress.watermarkMs();
                }
                long slowest = Arrays.stream(watermarks).min().getAsLong();
                Map<TopN, Map<String, Long>> expected = new LinkedHashMap<>();
                while (!truth.isEmpty() && truth.firstKey() + 50_000 <= slowest) {
                    var window = truth.pollFirstEntry();
                    window.getValue()
                            .forEach((filter, counts) ->
                                    expected.put(new TopN(window.getKey(), filter, top(counts, n)), counts));
                }
                Require.matches(
                        "top",
                        "With interleaved partitions, the reducer's accept() did not return exactly the"
                                + " windows that all partitions have just closed, each with the top ads of its summed"
                                + " FINAL rows.",
                        "The result of accept() for " + Compared.describe(next) + " of the partition "
                                + next.partition(),
                        List.copyOf(expected.keySet()),
                        Orderings.topLists(expected, reducer.accept(next)));
            }
            Require.that("windows", truth.isEmpty(), "A complete window was never reported.");
        });
    }

    private static Deque<Result> stream(
            RandomStream random, int partition, TreeMap<Long, TreeMap<Integer, TreeMap<String, Long>>> truth) {
        Deque<Result> stream = new ArrayDeque<>();
        for (int w = 0; w < 5; w++) {
            long window = NOON + w * SOON.windowMs();
            for (int ad = 0; ad < 8; ad++) {
                for (int filter = 0; filter < 2; filter++) {
                    if (random.chance(w == 2 ? 0 : 450)) {
                        long count = 1 + random.nextInt(12);
                        if (random.chance(500)) {
                            stream.add(row(
                                    partition,
                                    "ad-" + ad,
                                    window,
                                    filter,
                                    Tier.FAST,
                                    Math.max(1, count - random.nextInt(3))));
                        }
                        stream.add(row(partition, "ad-" + ad, window, filter, Tier.FINAL, count));
                        truth.computeIfAbsent(window, any -> new TreeMap<>())
                                .computeIfAbsent(filter, any -> new TreeMap<>())
                                .merge("ad-" + ad, count, Long::sum);
                    }
                }
            }
            if (w == 4 || random.chance(600)) {
                stream.add(new Progress(
                        partition, window + 50_000 + (w == 4 ? 20_000 : random.nextInt(2) * random.nextInt(19_000))));
            }
        }
        return stream;
    }

    private static List<AdCount> top(Map<String, Long> counts, int n) {
        return counts.entrySet().stream()
                .map(ad -> new AdCount(ad.getKey(), ad.getValue()))
                .sorted(Comparator.comparing((AdCount ad) -> -ad.count()).thenComparing(AdCount::adId))
                .limit(n)
                .toList();
    }

    @Test
    @Check(
            id = "E4",
            keeps = "the plainest cases of a silent partition and of a spread winner",
            title = "A silent partition delays all windows, and the overall winner wins no partition",
            points = 1,
            hint = "Report a window once, when the slowest partition has passed it, even one that has been silent so"
                    + " far. Use only FINAL rows.",
            hintFor = "top")
    void silent(AdClickSolution solution) {
        Reducer reducer = solution.reducer(CONFIG, 3, 1);
        for (int partition = 0; partition < 3; partition++) {
            tells(List.of(), reducer, row(partition, "ad-" + partition, NOON, 0, Tier.FINAL, 12));
            tells(List.of(), reducer, row(partition, "ad-7", NOON, 0, Tier.FINAL, 10));
            if (partition < 2) {
                tells(List.of(), reducer, row(partition, "ad-8", NOON + 60_000, 0, Tier.FAST, 10));
                tells(List.of(), reducer, new Progress(partition, NOON + 600_000));
            }
        }
        tells(List.of(), reducer, row(2, "ad-9", NOON, 0, Tier.BATCH, 99));
        tells(List.of(), reducer, new Progress(2, NOON + 114_999));
        tells(List.of(new TopN(NOON, 0, List.of(new AdCount("ad-7", 30)))), reducer, new Progress(2, NOON + 115_000));
        tells(List.of(), reducer, new Progress(2, NOON + 115_001));
        tells(List.of(), reducer, new Progress(2, NOON + 600_000));
    }

    static void limits(AdClickSolution solution) {
        Reducer reducer = solution.reducer(CONFIG, 3, 1);
        // More than an int holds, and only together.
        Reducer large = solution.reducer(CONFIG, 2, 2);
        tells(List.of(), large, row(0, "ad-1", NOON, 0, Tier.FINAL, 1));
        tells(List.of(), large, row(0, "ad-2", NOON, 0, Tier.FINAL, 1_500_000_000));
        tells(List.of(), large, row(1, "ad-2", NOON, 0, Tier.FINAL, 1_500_000_000));
        tells(List.of(), large, new Progress(0, NOON + 115_000));
        tells(
                List.of(new TopN(NOON, 0, List.of(new AdCount("ad-2", 3_000_000_000L), new AdCount("ad-1", 1)))),
                large,
                new Progress(1, NOON + 115_000));
        refused("No partitions", () -> solution.reducer(CONFIG, 0, 1));
        refused("A reducer with n = 0", () -> solution.reducer(CONFIG, 1, 0));
        refused("A null result", () -> reducer.accept(null));
        refused("A result of another partition", () -> reducer.accept(new Progress(3, 1)));
        refused("A result of a negative partition", () -> reducer.accept(new Progress(-1, 1)));
    }

    private static void tells(List<TopN> expected, Reducer reducer, Result result) {
        Require.matches(
                "top",
                "The reducer's accept() did not return exactly the windows that all partitions have just"
                        + " closed, each with the top ads of its summed FINAL rows.",
                "The result of accept() for " + Compared.describe(result) + " of the partition " + result.partition(),
                expected,
                reducer.accept(result));
    }

    private static void refused(String what, Runnable call) {
        Require.refused(what, IllegalArgumentException.class, call);
    }
}
