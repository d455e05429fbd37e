package dev.assay.labs.music.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.music.Abr;
import dev.assay.labs.music.AbrConfig;
import dev.assay.labs.music.FetchError;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.testbed.BandwidthTrace;
import dev.assay.labs.music.testbed.Device;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Small examples of the rules for the player. The device checks each wait, fetch and append as it happens. */
@Part(id = "P", title = "Public tests")
final class PlayerTest {
    private static final AbrConfig OFFER = new AbrConfig(List.of(64, 128, 320), 6_000, 30_000);
    private static final long MAX_MS = 600_000;

    @Test
    @Check(id = "P16", title = "Five fetches fail in a row, and later a segment is missing")
    void failures(MusicSolution solution) {
        Device.Weather weather = (number, rendition, segment) -> {
            if (number < 2) {
                Require.equal("choice", "When choose returns 2, the rendition before a second failure", 2, rendition);
            }
            if (number < 5) {
                return Optional.of(new Device.Trouble(FetchError.TIMEOUT, 100));
            }
            if (segment == 1) {
                Require.equal(
                        "choice",
                        "A fetched segment resets the count of failures, and choose returns 2. So the rendition of the next fetch",
                        2,
                        rendition);
            }
            return segment == 2 ? Optional.of(new Device.Trouble(FetchError.NOT_FOUND, 100)) : Optional.empty();
        };
        Device device = device(solution, new FixedAbr(2, false), 4, weather).listen(MAX_MS);
        Require.that(
                "fail",
                device.failure().isPresent(),
                "No rendition of segment 2 exists, but the player did not call fail.");
    }

    @Test
    @Check(
            id = "P17",
            title = "An abandoned fetch is replaced once, at the lowest rendition",
            hint =
                    "Ask abandon every 500 ms during a fetch. If it returns true, cancel the fetch and let one at the lowest rendition finish. The next segment starts with choose again.",
            hintFor = "abandon")
    void abandons(MusicSolution solution) {
        List<Integer> renditions = new ArrayList<>();
        Device.Weather recorder = (number, rendition, segment) -> {
            renditions.add(rendition);
            Require.that(
                    "abandon",
                    number < 4,
                    "The player must fetch two segments in four fetches, but began a fifth. It may not abandon the replacement of an abandoned fetch.");
            return Optional.empty();
        };
        device(solution, new FixedAbr(2, true), 2, recorder).listen(MAX_MS);
        Require.equal(
                "abandon",
                "When choose returns 2 and abandon returns true, the list of renditions fetched for two segments",
                List.of(2, 0, 2, 0),
                renditions);
    }

    @Test
    @Check(id = "P18", title = "A seek during a fetch, followed by a long pause")
    void seeksAndPauses(MusicSolution solution) {
        Device device = device(solution, new FixedAbr(1, false), 10, Device.Weather.FAIR);
        device.later(300, () -> device.seek(6_000));
        device.later(1_000, device::pause);
        device.later(50_000, device::resume);
        device.listen(MAX_MS);
        Require.equal(
                "order",
                "The number of segments appended after an early seek to the start of segment 1 of 10",
                9,
                device.appended());
    }

    @Test
    @Check(id = "P26", title = "The policy is asked after 500 ms, and hears of the fetch that it abandons")
    void informsThePolicy(MusicSolution solution) {
        List<Long> askedAtMs = new ArrayList<>();
        List<Long> downloads = new ArrayList<>();
        Abr recorder = new Abr() {
            @Override
            public void onDownload(long bytes, long elapsedMs) {
                downloads.add(bytes);
            }

            @Override
            public int choose(long bufferedMs, int lastRendition) {
                return 2;
            }

            @Override
            public boolean abandon(int rendition, long bytesDone, long bytesTotal, long elapsedMs, long bufferedMs) {
                askedAtMs.add(elapsedMs);
                return rendition > 0;
            }
        };
        device(solution, recorder, 1, Device.Weather.FAIR).listen(MAX_MS);
        Require.that(
                "abandon",
                !askedAtMs.isEmpty() && Math.abs(askedAtMs.getFirst() - 500) <= 150,
                "abandon was not first asked 500 ms after a fetch began.",
                "The player must first ask abandon 500 ms after a fetch began. The values of elapsedMs were "
                        + askedAtMs + ".");
        Require.equal(
                "abandon",
                "The number of onDownload calls for an abandoned fetch and its replacement",
                2,
                downloads.size());
    }

    private static Device device(MusicSolution solution, Abr abr, int segments, Device.Weather weather) {
        return new Device(
                context -> solution.player(context, abr, OFFER),
                OFFER,
                segments,
                6_000,
                BandwidthTrace.steady(450),
                weather);
    }
}
