package dev.assay.labs.leaderboard.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.simulator.FixedText;
import org.junit.jupiter.api.Test;

/** The capacity questions. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    private static void near(String what, double expected, double percent, double actual) {
        boolean isNear = Math.abs(actual - expected) <= expected * percent / 100;
        Require.that(
                "estimate",
                isNear,
                FixedText.of(what, " is outside its tolerance."),
                what + " is not right: " + (actual > expected ? "too large" : actual < expected ? "too small"
                        : "not a number") + (actual > 2 * expected
                        || actual < expected / 2 ? ", by more than a factor of 2." : "."));
    }

    @Test
    @Check(
            id = "Q1",
            title = "Users and events per second", points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void load(LeaderboardSolution solution) {
        near("usersPerSecond()", 5_000_000 / 86_400.0, 15, solution.estimates().usersPerSecond());
        near("peakEventsPerSecond()", 5_000_000 / 86_400.0 * 10 * 5, 15, solution.estimates().peakEventsPerSecond());
    }

    @Test
    @Check(
            id = "Q2",
            title = "Estimated and measured memory",
            points = 1,
            hint = "Use the size per member that each question gives. A megabyte is 10^6 bytes.",
            hintFor = "estimate")
    void memory(LeaderboardSolution solution) {
        near("rawMegabytes()", 650, 2, solution.estimates().rawMegabytes());
        near("measuredMegabytes()", 2_995, 3, solution.estimates().measuredMegabytes());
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
        near("largestPackedScore()", 2_097_151, 0, solution.estimates().largestPackedScore());
        near("skipListLevels()", 9.97, 6, solution.estimates().skipListLevels());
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
        near("messagesPerSecond()", 200_000, 0, solution.estimates().messagesPerSecond());
        double servers = solution.estimates().serversAskedForRank();
        Require.that("estimate", servers == 16 || servers == 17, "serversAskedForRank() is not right.");
    }
}
