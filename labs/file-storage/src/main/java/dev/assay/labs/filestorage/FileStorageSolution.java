package dev.assay.labs.filestorage;

import dev.assay.kit.Entry;
import dev.assay.kit.SameProcess;
import dev.assay.kit.port.Blobs;
import dev.assay.kit.port.NotificationChannel;
import dev.assay.kit.port.Store;
import dev.assay.kit.port.Time;

/** How the tests reach a solution. Every method gives a new object; no constructor may call a port. */
@Entry("filestorage.Solution")
public interface FileStorageSolution {
    /**
     * Cuts after every so many bytes.
     *
     * @param size bytes, at least 1
     * @throws IllegalArgumentException if it is less
     */
    @SameProcess
    Chunker fixedChunker(int size);

    /**
     * Cuts where the content says so.
     *
     * <ul>
     *   <li>Every chunk has {@code min} to {@code max} bytes; the last one of a file may have fewer than {@code min}.
     *   <li>Chunks of random data have half of {@code avg} to twice {@code avg} bytes on average.
     *   <li>Where a chunk ends depends only on its own bytes and at most 64 before them. So an edit makes a new chunk
     *       or two, and behind them the old ones are found again. With chunks of 2, 8 and 64 KiB in random data: at
     *       most two chunks and 24 KiB on average, and never more than 12 chunks or 128 KiB. Of 450,000 bytes that two
     *       files share, 85 % are in shared chunks.
     *   <li>At most 120 units of work a byte. A rolling hash stays far below; hashing the last 64 bytes anew at each
     *       byte does not.
     * </ul>
     *
     * @param params how long chunks are
     * @throws IllegalArgumentException if there are none
     */
    @SameProcess
    Chunker contentChunker(CdcParams params);

    /** Plans uploads in parts. */
    PartPlanner partPlanner();

    /**
     * Uploads what is missing.
     *
     * @param chunker cuts; perhaps not yours
     */
    Uploader uploader(DataPlane data, Chunker chunker, Digest digest);

    /** An instance of the service; several work at the same time, and any of them may be made anew at any time. */
    FileService fileService(ServicePorts ports, ServiceConfig config);

    /**
     * Keeps a device's files as everybody's.
     *
     * @param ports the device; its uploader is perhaps not yours
     */
    SyncEngine syncEngine(SyncPorts ports);

    /**
     * Decides when a device synchronises.
     *
     * @param engine perhaps not yours
     * @param channel connected at first
     */
    SyncAgent syncAgent(SyncEngine engine, NotificationChannel channel, Time time);

    /** Throws away chunks that nobody needs. */
    GarbageCollector garbageCollector(Store meta, Blobs chunks, Time time, GcConfig config);

    /** Capacity questions. */
    Estimates estimates();
}
