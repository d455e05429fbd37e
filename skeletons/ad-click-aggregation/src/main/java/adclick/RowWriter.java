package adclick;

import dev.assay.kit.port.Check;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.kit.port.Write;
import dev.assay.labs.adclick.DbWriter;
import dev.assay.labs.adclick.Result;
import dev.assay.labs.adclick.Row;
import dev.assay.labs.adclick.StoredRow;
import dev.assay.labs.adclick.Tables;
import dev.assay.labs.adclick.WriterPorts;
import dev.assay.labs.adclick.WriterPosition;

/** Copies the rows of one partition from the results log into the database. */
final class RowWriter implements DbWriter {
    private static final int BATCH = 12;
    private static final long WAIT_MS = 1_000;

    private final WriterPorts ports;
    private final Retry retry;

    RowWriter(WriterPorts ports) {
        this.ports = ports;
        this.retry = new Retry(ports.time());
    }

    @Override
    public void run(int partition) {
        if (partition < 0 || partition >= ports.resultTopic().partitions()) {
            throw new IllegalArgumentException("there is no partition " + partition);
        }
        // TODO Loop forever: read results from the position in Tables.WRITERS, and store each Row in
        // Tables.ROWS under RowKey.rowId(partition), unless a higher tier is stored. That check and the write
        // must be atomic. Move the position only with or after the rows. Retry failed port calls.
        throw new UnsupportedOperationException("RowWriter.run");
    }
}
