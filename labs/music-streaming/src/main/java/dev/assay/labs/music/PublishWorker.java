package dev.assay.labs.music;

/**
 * Publishes revisions of songs. Under {@code hls/<songId>/r<revision>/} it puts {@code master.m3u8}, for each bit rate
 * {@code <kbps>k.m3u8}, and segments {@code <kbps>k/000.ts}, {@code <kbps>k/001.ts}, ... URIs in playlists are
 * relative: {@code 64k.m3u8} in the master, {@code 64k/000.ts} in a media playlist. A variant's bandwidth is its bit
 * rate in bits, its codecs are {@code mp4a.40.2}. The first of the encoder's segments is {@code 000}; names have at
 * least three digits.
 *
 * <ul>
 *   <li>A blob is never written again with different bytes.
 *   <li>When {@link SongRow#readyRevision} is r, all that is reachable from r's master exists and is right.
 *   <li>The ready revision never decreases, and the worker must not change the latest revision. A revision that is no
 *       longer the latest may be published or skipped. The status is that of the latest revision.
 *   <li>Once the job of the latest revision is acknowledged, the song is READY or FAILED, even if another worker
 *       changed its row during the job.
 * </ul>
 *
 * <p>In this lab, a blob is never damaged when it is read, so a source that the encoder rejects stays bad.
 *
 * <p><b>Recovery.</b> A worker has no clock, so it neither backs off nor uses a circuit breaker. Earlier failures must
 * not change what a later job does.
 *
 * <p>Conventions: A job for an unknown song, or for a revision up to the ready one, stores no blobs.
 */
public interface PublishWorker {
    /**
     * Runs a job. Returning normally acknowledges the job; in any other case it is delivered again. Even an
     * acknowledged job can be delivered again, and two workers can run it at the same time. A port's exception may
     * escape.
     *
     * <p>A job for a song that is not in the catalogue, or for a revision that is ready or older than the ready one, is
     * acknowledged and changes no row. If the source is missing or bad, the job is also acknowledged. In that case the
     * song becomes {@link SongStatus#FAILED} if the job's revision is the latest and is not ready. The revision that
     * was ready stays ready.
     *
     * @throws IllegalArgumentException if the job is {@code null}
     */
    void handle(TranscodeJob job);
}
