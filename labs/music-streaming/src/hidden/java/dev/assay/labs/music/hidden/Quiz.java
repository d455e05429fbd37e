package dev.assay.labs.music.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.music.Estimates;
import dev.assay.labs.music.MusicSolution;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Quiz {
    @Test
    @Check(id = "Q1", title = "Bytes of all songs", points = 1,
            hint = "Count every replica. A song's size is proportional to its bit rate.",
            hintFor = "estimate")
    void bytes(MusicSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(2.7e14).withinPercent(1).unlike(9e13, 3.6e14)
                .check("replicatedBytes", "3e7, 3e6, 3", estimates.replicatedBytes(3e7, 3e6, 3));
        Estimate.of(1e10).withinPercent(1)
                .check("replicatedBytes", "2000, 5e6, 1", estimates.replicatedBytes(2_000, 5e6, 1));
        Estimate.of(3.6e14).withinPercent(1).unlike(2.7e14)
                .check("allRenditionsBytes", "3e7, 3e6, 128, [64, 128, 320]",
                        estimates.allRenditionsBytes(3e7, 3e6, 128, List.of(64, 128, 320)));
        Estimate.of(1e10).withinPercent(1)
                .check("allRenditionsBytes", "1000, 4e6, 64, [64, 96]",
                        estimates.allRenditionsBytes(1_000, 4e6, 64, List.of(64, 96)));
    }

    @Test
    @Check(id = "Q2", title = "Seconds and segments", points = 1,
            hint = "A byte has eight bits. A song's last segment counts as a whole segment, however short it is.",
            hintFor = "estimate")
    void objects(MusicSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(187.5).withinPercent(1).unlike(187.5 / 8, 234.375)
                .check("songSeconds", "3e6, 128", estimates.songSeconds(3e6, 128));
        Estimate.of(75).withinPercent(1).check("songSeconds", "3e6, 320", estimates.songSeconds(3e6, 320));
        Estimate.of(2.88e9).withinPercent(1).check("objects", "3e7, 187.5, 6, 3", estimates.objects(3e7, 187.5, 6, 3));
        Estimate.of(100).withinPercent(1).unlike(200)
                .check("objects", "100, 10, 10, 1", estimates.objects(100, 10, 10, 1));
        Estimate.of(400).withinPercent(1).unlike(200, 220)
                .check("objects", "100, 11, 10, 2", estimates.objects(100, 11, 10, 2));
    }

    @Test
    @Check(
            id = "Q3",
            title = "Bandwidth in bits per second",
            points = 1,
            hint = "A kilobit has 1,000 bits. Bytes that the edges serve from their caches do not leave the origin.",
            hintFor = "estimate")
    void egress(MusicSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(1.28e12).withinPercent(1).unlike(1.31072e12, 1.28e12 / 8)
                .check("egressBps", "1e7, 128", estimates.egressBps(1e7, 128));
        Estimate.of(6.4e10).withinPercent(1).unlike(1.216e12)
                .check("originBps", "1e7, 128, 0.95", estimates.originBps(1e7, 128, 0.95));
        Estimate.of(1.6e8).withinPercent(1).check("originBps", "1000, 320, 0.5", estimates.originBps(1_000, 320, 0.5));
    }

    @Test
    @Check(id = "Q4", title = "The most popular songs, and the first sound", points = 1,
            hint = "The weights of the first n songs add up to 1 + 1/2 + ... + 1/n. Startup takes three round trips"
                    + " and one transfer.",
            hintFor = "estimate")
    void popular(MusicSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(0.6407).withinPercent(0.5).unlike(0.02, 0.6205)
                .check("zipfHitRatio", "30000, 600", estimates.zipfHitRatio(30_000, 600));
        Estimate.of(2 / 3.0).withinPercent(0.5).check("zipfHitRatio", "2, 1", estimates.zipfHitRatio(2, 1));
        Estimate.of(1.8333 / 2.9290).withinPercent(0.5).check("zipfHitRatio", "10, 3", estimates.zipfHitRatio(10, 3));
        Estimate.of(1).withinPercent(0.5).check("zipfHitRatio", "1000, 1000", estimates.zipfHitRatio(1_000, 1_000));
        Estimate.of(624).withinPercent(1).unlike(464, 288)
                .check("startupMs", "80, 48000, 1000", estimates.startupMs(80, 48_000, 1_000));
        Estimate.of(60).withinPercent(1).check("startupMs", "20, 0, 64", estimates.startupMs(20, 0, 64));
    }
}
