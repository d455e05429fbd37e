package dev.assay.labs.adclick;

import dev.assay.kit.port.LogEntry;
import java.util.List;
import java.util.Map;

/**
 * Recounts the whole raw log later, and compares the result with the served counts.
 *
 * <p>Conventions: Corrections are sorted by window, then ad, then filter.
 */
public interface Reconciler {
    /**
     * Finds the wrong counts among the windows that are entirely within [from, to). In the true counts, rejected
     * records (see {@link ClickAggregator}) do not count, and late ones do. Each impression counts once over all
     * partitions, without any horizon. If it has several clicks, the one with the smallest (timestamp, partition,
     * offset) counts.
     *
     * @param rawLog the entries of all partitions, in any order
     * @param served the counts that were served, summed over all partitions; a missing key means 0
     * @return one correction for each count that differs
     * @throws IllegalArgumentException if something is {@code null}, or {@code fromMs > toMs}
     */
    List<Correction> reconcile(
            AdConfig config, List<LogEntry<LogEvent>> rawLog, Map<RowKey, Long> served, long fromMs, long toMs);
}
