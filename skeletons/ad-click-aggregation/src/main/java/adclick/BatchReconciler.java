package adclick;

import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdConfig;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.Correction;
import dev.assay.labs.adclick.Filter;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Reconciler;
import dev.assay.labs.adclick.RowKey;
import java.util.List;
import java.util.Map;

/** Recounts the whole raw log, and lists the served counts that were wrong. */
final class BatchReconciler implements Reconciler {
    @Override
    public List<Correction> reconcile(
            AdConfig config, List<LogEntry<LogEvent>> rawLog, Map<RowKey, Long> served, long fromMs, long toMs) {
        if (config == null || rawLog == null || served == null || fromMs > toMs) {
            throw new IllegalArgumentException("a reconciliation from " + fromMs + " to " + toMs);
        }
        // TODO Compute the true counts. Then compare them with the served counts, including keys that only one
        // side has.
        throw new UnsupportedOperationException("BatchReconciler.reconcile");
    }
}
