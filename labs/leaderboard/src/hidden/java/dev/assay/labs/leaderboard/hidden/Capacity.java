package dev.assay.labs.leaderboard.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.leaderboard.Estimates;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    @Test
    @Check(
            id = "Q1",
            title = "Users and events per second", points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void load(LeaderboardSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(5e6 / 86_400).withinPercent(15).unlike(5e6 / 1_440)
                .check("usersPerSecond", estimates.usersPerSecond());
        Estimate.of(5e6 / 86_400 * 10 * 5).withinPercent(15).unlike(5e7 / 86_400, 25e6 / 86_400)
                .check("peakEventsPerSecond", estimates.peakEventsPerSecond());
    }

    @Test
    @Check(
            id = "Q2",
            title = "Estimated and measured memory",
            points = 1,
            hint = "Use the size per member that each question gives. A megabyte is 10^6 bytes.",
            hintFor = "estimate")
    void memory(LeaderboardSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(650).withinPercent(2).unlike(25 * 24, 650e6 / (1 << 20))
                .check("rawMegabytes", estimates.rawMegabytes());
        Estimate.of(2_995).withinPercent(3).unlike(2 * 650, 2_995e6 / (1 << 20))
                .check("measuredMegabytes", estimates.measuredMegabytes());
    }

    @Test
    @Check(
            id = "Q3",
            title = "Bits and levels",
            points = 1,
            hint = "For the score, n bits hold the numbers 0 to 2^n - 1. For the levels, each level has a quarter"
                    + " of the nodes of the one below.",
            hintFor = "estimate")
    void bits(LeaderboardSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(2_097_151).unlike(1 << 21, (1 << 20) - 1)
                .check("largestPackedScore", estimates.largestPackedScore());
        Estimate.of(9.97).withinPercent(6).unlike(19.93, 6).check("skipListLevels", estimates.skipListLevels());
    }

    @Test
    @Check(
            id = "Q4",
            title = "Messages and calls",
            points = 1,
            hint = "Every client gets every snapshot. For a rank, ask yourself which servers could have a user"
                    + " with a higher total.",
            hintFor = "estimate")
    void fanOut(LeaderboardSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(200_000).unlike(100_000, 50_000).check("messagesPerSecond", estimates.messagesPerSecond());
        Estimate.of(16).between(16, 17).unlike(1, 4, 15).check("serversAskedForRank", estimates.serversAskedForRank());
    }
}
