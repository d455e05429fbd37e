package dev.assay.labs.music.open;

import dev.assay.exam.Plot;
import dev.assay.labs.music.AbrConfig;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.testbed.BandwidthTrace;
import dev.assay.labs.music.testbed.Listening;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Plays a track while the bandwidth drops and recovers, for the plots in check.html. It fails no test. */
final class Commute {
    private static final int STEP_SECONDS = 25;
    private static final int[] KBPS = {500, 500, 40, 100, 200, 200, 500, 500, 500, 500};
    private static final BandwidthTrace TRACE = new BandwidthTrace(
            STEP_SECONDS * 1_000L,
            Arrays.stream(KBPS).mapToLong(kbps -> kbps * 1_000L * STEP_SECONDS).toArray());
    private static final Plot BUFFER = Plot.curves("Buffered audio, in seconds", "time in seconds")
            .summarizedBy(
                    "seconds left at the lowest point after the collapse",
                    (seconds, buffered) -> IntStream.range(0, seconds.length)
                            .filter(i -> seconds[i] >= 2 * STEP_SECONDS)
                            .mapToDouble(i -> buffered[i])
                            .min()
                            .orElseThrow());
    private static final Plot BIT_RATE = Plot.curves("Bit rate of the fetched segments, in kbit/s", "time in seconds")
            .against("the network's bandwidth", points -> {
                for (int step = 0; step < KBPS.length; step++) {
                    points.add(step * STEP_SECONDS, KBPS[step]);
                    points.add((step + 1) * STEP_SECONDS, KBPS[step]);
                }
            })
            .summarizedBy("switches", (_, kbps) -> (double) IntStream.range(1, kbps.length)
                    .filter(i -> kbps[i] != kbps[i - 1])
                    .count());

    private Commute() {}

    static void measure(MusicSolution solution, AbrConfig config) {
        BIT_RATE.measure(
                "your policy",
                points -> Listening.of(solution.abr(config), config, TRACE, fetch -> {
                    int kbps = config.kbps().get(fetch.rendition());
                    points.add(fetch.startMs() / 1e3, kbps);
                    points.add(fetch.endMs() / 1e3, kbps);
                }));
        BUFFER.measure(
                "your policy",
                points -> Listening.of(solution.abr(config), config, TRACE, fetch -> {
                    long emptyAtMs = fetch.startMs() + fetch.bufferedMs();
                    long leftMs = Math.max(0, emptyAtMs - fetch.endMs());
                    if (emptyAtMs < fetch.endMs()) {
                        points.add(emptyAtMs / 1e3, 0);
                    }
                    points.add(fetch.endMs() / 1e3, leftMs / 1e3);
                    points.add(fetch.endMs() / 1e3, (leftMs + config.segmentMs()) / 1e3);
                }));
    }
}
