package dev.assay.labs.adclick.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickAggregator;
import dev.assay.labs.adclick.Effect;
import dev.assay.labs.adclick.Heartbeat;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Progress;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.RowKey;
import dev.assay.labs.adclick.Tier;
import dev.assay.labs.adclick.Verdict;
import dev.assay.labs.adclick.testbed.Compared;
import dev.assay.labs.adclick.testbed.StateSize;
import dev.assay.simulator.service.PlainData;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Examples of the rules in {@link ClickAggregator}. */
@Part(id = "P", title = "Public tests")
final class AggregatorTest {
    /** Windows of 100 ms, 10 ms out of order, 20 ms of lateness, 500 ms of skew, and a horizon of 300 ms. */
    private static final AdConfig CONFIG = new AdConfig(100, 10, 20, 500, 300, List.of());

    private static final long LOG_TIMESTAMP = 1_000;

    /** Passes records to an aggregator, and checks the verdict and the watermark after each. */
    private static final class Feed {
        private final ClickAggregator aggregator;
        private long offset;
        private String last = "";
        private Effect effect;

        Feed(ClickAggregator aggregator, long offset) {
            this.aggregator = aggregator;
            this.offset = offset;
        }

        Feed(AdClickSolution solution) {
            this(solution.aggregator(CONFIG, 0), 0);
        }

        Feed click(String impression, long timeMs, Verdict verdict, long watermarkMs, String why) {
            Click click = new Click(impression, 0, "ad-1", timeMs, null, null, null);
            return accept(
                    click, "a click on \"" + impression + "\" at " + timeMs + " (" + why + ")", verdict, watermarkMs);
        }

        Feed heartbeat(long timeMs, long watermarkMs) {
            return accept(new Heartbeat(timeMs), "a heartbeat at " + timeMs, Verdict.HEARTBEAT, watermarkMs);
        }

        Feed accept(LogEvent event, String what, Verdict verdict, long watermarkMs) {
            last = what;
            effect = aggregator.accept(new LogEntry<>(0, offset++, null, event, LOG_TIMESTAMP));
            Require.that("verdict", effect != null, "accept() must return an Effect, but returned null.");
            Require.equal(
                    "verdict",
                    "The verdict of accept()",
                    "The verdict of accept() for " + what,
                    verdict,
                    effect.verdict());
            Require.equal(
                    "watermark", "watermarkMs()", "watermarkMs() after " + what, watermarkMs, aggregator.watermarkMs());
            return this;
        }

        /** Requires that the last record produced exactly these results. */
        Feed emits(Result... results) {
            Compared.effect("accept() for " + last, effect, effect.verdict(), List.of(results));
            return this;
        }
    }

    private static Row row(long windowStartMs, Tier tier, long count) {
        return new Row(0, new RowKey("ad-1", windowStartMs, 0), tier, count);
    }

    @Test
    @Check(
            id = "P16",
            title = "FAST rows, FINAL rows and Progress are each emitted once, when they are due",
            hint = "This test has windowMs = 100, outOfOrderMs = 10 and allowedLatenessMs = 20."
                    + " ClickAggregator.accept says when each result is due.",
            hintFor = {"results", "progress", "verdict", "watermark"})
    void results(AdClickSolution solution) {
        new Feed(solution)
                .click("a", 50, Verdict.COUNTED, 40, "the first record")
                .emits(new Progress(0, 40))
                .heartbeat(109, 99)
                .emits()
                .heartbeat(110, 100)
                .emits(row(0, Tier.FAST, 1))
                .click("b", 99, Verdict.COUNTED, 100, "its window has ended, but is still open")
                .emits()
                .heartbeat(129, 119)
                .emits()
                .heartbeat(130, 120)
                .emits(row(0, Tier.FINAL, 2), new Progress(0, 120))
                .heartbeat(230, 220)
                .emits(new Progress(0, 220))
                .click("c", 300, Verdict.COUNTED, 290, "the first click of its window")
                .emits()
                .heartbeat(900, 890)
                .emits(row(300, Tier.FAST, 1), row(300, Tier.FINAL, 1), new Progress(0, 890));
    }

    @Test
    @Check(
            id = "P17",
            title = "Late clicks and duplicates",
            hint = "This test has windowMs = 100, outOfOrderMs = 10, allowedLatenessMs = 20 and dedupeHorizonMs ="
                    + " 300. Update the watermark first, and then apply the rules of ClickAggregator in their"
                    + " order.",
            hintFor = {"verdict", "watermark"})
    void verdicts(AdClickSolution solution) {
        new Feed(solution)
                .click("a", 90, Verdict.COUNTED, 80, "a new impression")
                .click("b", 0, Verdict.COUNTED, 80, "out of order, which must not move the watermark back")
                .click("a", 130, Verdict.DUPLICATE, 120, "a duplicate, which moves the watermark too")
                .click("c", 99, Verdict.LATE, 120, "its window closed at watermark 120")
                .click("c", 125, Verdict.COUNTED, 120, "its earlier click was late, and so is not remembered")
                .click("a", 90, Verdict.DUPLICATE, 120, "both late and a duplicate")
                .click("b", 309, Verdict.DUPLICATE, 299, "counted at 0, and so remembered until watermark 300")
                .click("b", 310, Verdict.COUNTED, 300, "counted at 0, and so forgotten at watermark 300, before \"a\"")
                .click("a", 310, Verdict.DUPLICATE, 300, "counted at 90, and so remembered until watermark 390");
    }

    @Test
    @Check(
            id = "P18",
            title = "Rejected records change nothing",
            hint = "In this test, every record has the log timestamp 1000, and maxFutureSkewMs is 500. Reject a"
                    + " record before you change any state.",
            hintFor = {"verdict", "watermark"})
    void rejected(AdClickSolution solution) {
        new Feed(solution)
                .click("a", -1, Verdict.REJECTED, Long.MIN_VALUE, "a negative time")
                .click(" ", 50, Verdict.REJECTED, Long.MIN_VALUE, "a blank impression")
                .accept(
                        new Click("a", 0, null, 50, null, null, null),
                        "a click with a null ad",
                        Verdict.REJECTED,
                        Long.MIN_VALUE)
                .click("a", 1_501, Verdict.REJECTED, Long.MIN_VALUE, "too far in the future")
                .accept(new Heartbeat(1_501), "a heartbeat too far in the future", Verdict.REJECTED, Long.MIN_VALUE)
                .click("a", 1_500, Verdict.COUNTED, 1_490, "the latest time that is allowed");
    }

    @Test
    @Check(
            id = "P19",
            title = "A snapshot is a copy, and does not keep expired impressions",
            hint = "Copy the collections into the snapshot, including the time of each impression, and copy them"
                    + " again when you restore it.",
            hintFor = {"verdict", "watermark", "results"})
    void snapshots(AdClickSolution solution) {
        Feed original = new Feed(solution).click("a", 50, Verdict.COUNTED, 40, "a new impression");
        Record snapshot = original.aggregator.snapshot();
        original.click("b", 60, Verdict.COUNTED, 50, "a new impression");
        Require.refused(
                "After restored(), accept() of an offset that the snapshot already includes",
                IllegalArgumentException.class,
                () -> solution.restored(CONFIG, 0, PlainData.copy(snapshot))
                        .accept(new LogEntry<>(0, 0, null, new Heartbeat(50), LOG_TIMESTAMP)));
        Feed restored = new Feed(solution.restored(CONFIG, 0, PlainData.copy(snapshot)), 1)
                .click("b", 60, Verdict.COUNTED, 50, "after restoring a snapshot that was taken before its first click")
                .emits()
                .click(
                        "a",
                        359,
                        Verdict.DUPLICATE,
                        349,
                        "counted at 50 before the snapshot, and so remembered until watermark 350")
                .click(
                        "a",
                        360,
                        Verdict.COUNTED,
                        350,
                        "counted at 50 before the snapshot, and so forgotten at watermark 350");
        for (int i = 0; i < 70; i++) {
            restored.click("imp-" + i, 360, Verdict.COUNTED, 350, "a new impression");
        }
        long size = StateSize.of(restored.heartbeat(1_000, 990).aggregator.snapshot());
        Require.that(
                "state",
                size <= 64,
                "snapshot() must not keep expired impressions or closed windows.",
                "When all impressions have expired and all windows are closed, snapshot() may hold 64 elements, but it"
                        + " holds "
                        + size + ".");
    }
}
