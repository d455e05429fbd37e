package dev.assay.labs.chat.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.simulator.FixedText;
import org.junit.jupiter.api.Test;

/** Capacity questions. */
@Part(id = "Q", title = "Capacity estimates")
final class Quiz {
    private static void about(String what, double expected, double actual) {
        boolean fits = Math.abs(actual - expected) <= expected * 0.03;
        Require.that("estimate", fits, FixedText.of("The estimate of ", what, " is outside its tolerance."));
    }

    @Test
    @Check(
            id = "Q1",
            title = "Messages per second",
            points = 1,
            hint = "A day has 86,400 seconds, and the peak is three times the average.",
            hintFor = "estimate")
    void messages(ChatSolution solution) {
        about("averageMessagesPerSecond", 173_611, solution.estimates().averageMessagesPerSecond());
        about("peakMessagesPerSecond", 520_833, solution.estimates().peakMessagesPerSecond());
    }

    @Test
    @Check(id = "Q2", title = "Storage", points = 1, hint = "A terabyte is 10^12 bytes here, and a petabyte 10^15.",
            hintFor = "estimate")
    void storage(ChatSolution solution) {
        about("terabytesPerDay", 750, solution.estimates().terabytesPerDay());
        about("petabytesPerMonth", 22.5, solution.estimates().petabytesPerMonth());
    }

    @Test
    @Check(
            id = "Q3",
            title = "Connections and heartbeats",
            points = 1,
            hint = "50 million are connected at the same moment, and each of them sends a heartbeat every 30 s.",
            hintFor = "estimate")
    void connections(ChatSolution solution) {
        about("connectionServers", 1_000, solution.estimates().connectionServers());
        about("heartbeatsPerSecond", 1_666_667, solution.estimates().heartbeatsPerSecond());
    }

    @Test
    @Check(
            id = "Q4",
            title = "Copies, cursors and encryptions",
            points = 1,
            hint = "100 users with 5 devices each are 500 inboxes. With cursors a message is written once. A device"
                    + " does"
                    + " not encrypt to itself.",
            hintFor = "estimate")
    void copies(ChatSolution solution) {
        about("inboxRowsPerMessage", 500, solution.estimates().inboxRowsPerMessage());
        about("inboxTransactionsPerMessage", 5, solution.estimates().inboxTransactionsPerMessage());
        about("cursorRowsPerMessage", 1, solution.estimates().cursorRowsPerMessage());
        double encryptions = solution.estimates().encryptionsPerMessage();
        Require.that(
                "estimate", encryptions >= 297 && encryptions <= 300,
                        "The estimate of encryptionsPerMessage is wrong.");
    }
}
