package dev.assay.labs.chat.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Estimates;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Quiz {
    @Test
    @Check(
            id = "Q1",
            title = "Messages per second",
            points = 1,
            hint = "A day has 86,400 seconds, and the peak is three times the average.",
            hintFor = "estimate")
    void messages(ChatSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(173_611).withinPercent(3).unlike(15e9 / 1_440, 15e9 / 3_600)
                .check("averageMessagesPerSecond", estimates.averageMessagesPerSecond());
        Estimate.of(520_833).withinPercent(3).unlike(173_611)
                .check("peakMessagesPerSecond", estimates.peakMessagesPerSecond());
    }

    @Test
    @Check(id = "Q2", title = "Storage", points = 1, hint = "A terabyte is 10^12 bytes here, and a petabyte 10^15.",
            hintFor = "estimate")
    void storage(ChatSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(750).withinPercent(3).unlike(750e12 / (1L << 40))
                .check("terabytesPerDay", estimates.terabytesPerDay());
        Estimate.of(22.5).withinPercent(3).unlike(22.5e15 / (1L << 50), 22_500)
                .check("petabytesPerMonth", estimates.petabytesPerMonth());
    }

    @Test
    @Check(
            id = "Q3",
            title = "Connections and heartbeats",
            points = 1,
            hint = "50 million are connected at the same moment, and each of them sends a heartbeat every 30 s.",
            hintFor = "estimate")
    void connections(ChatSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(1_000).withinPercent(3).unlike(10_000).check("connectionServers", estimates.connectionServers());
        Estimate.of(1_666_667).withinPercent(3).unlike(50e6 / 60, 500e6 / 30)
                .check("heartbeatsPerSecond", estimates.heartbeatsPerSecond());
    }

    @Test
    @Check(
            id = "Q4",
            title = "Copies, cursors and encryptions",
            points = 1,
            hint = "Inboxes and keys belong to devices, not to users. Sending a message moves no cursor.",
            hintFor = "estimate")
    void copies(ChatSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(500).withinPercent(3).unlike(100).check("inboxRowsPerMessage", estimates.inboxRowsPerMessage());
        Estimate.of(5).withinPercent(3).unlike(1, 500)
                .check("inboxTransactionsPerMessage", estimates.inboxTransactionsPerMessage());
        Estimate.of(1).withinPercent(3).unlike(500, 501)
                .check("cursorRowsPerMessage", estimates.cursorRowsPerMessage());
        Estimate.of(299).between(297, 300).unlike(1, 99)
                .check("encryptionsPerMessage", estimates.encryptionsPerMessage());
    }
}
