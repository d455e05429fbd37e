package adclick;

import dev.assay.labs.adclick.AdCount;
import dev.assay.labs.adclick.ClickCube;
import dev.assay.labs.adclick.CountTable;
import dev.assay.labs.adclick.Granularity;
import java.util.List;

/** Keeps minute counts with hourly and daily totals. */
final class RollupCube implements ClickCube {
    private final CountTable table;

    RollupCube(CountTable table) {
        this.table = table;
    }

    @Override
    public void set(String adId, long minuteStartMs, int filterId, long count) {
        require(adId != null && !adId.isBlank(), "adId is null or blank");
        require(count >= 0, "a count of " + count);
        requireRange(minuteStartMs, minuteStartMs, filterId);
        // TODO Store the minute's count, and add the difference from its old count to its hour and its day.
        throw new UnsupportedOperationException("RollupCube.set");
    }

    @Override
    public long count(String adId, long fromMs, long toMs, int filterId) {
        require(adId != null && !adId.isBlank(), "adId is null or blank");
        requireRange(fromMs, toMs, filterId);
        // TODO Cover the range with the fewest aligned minutes, hours and days, and add up their counts.
        throw new UnsupportedOperationException("RollupCube.count");
    }

    @Override
    public List<AdCount> top(long fromMs, long toMs, int n, int filterId) {
        require(n >= 0, "a list of " + n);
        requireRange(fromMs, toMs, filterId);
        // TODO Scan the buckets that cover the range, add up each ad's counts, and return the n largest.
        throw new UnsupportedOperationException("RollupCube.top");
    }

    private static void requireRange(long fromMs, long toMs, int filterId) {
        long minute = Granularity.MINUTE.millis();
        require(
                0 <= fromMs && fromMs <= toMs && fromMs % minute == 0 && toMs % minute == 0,
                "a range from " + fromMs + " to " + toMs);
        require(filterId >= 0, "a filter " + filterId);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("invalid argument: " + otherwise);
        }
    }
}
