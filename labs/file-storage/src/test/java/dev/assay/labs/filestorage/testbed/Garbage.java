package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The rules for garbage collection in a {@link Cloud}. */
public final class Garbage {
    /** After this time, every upload has expired and every chunk is past its grace period. */
    public static final long EXPIRY_MS = 130_000;

    private static final long SESSION_MS = Cloud.SESSION_MS;
    private static final long SLACK_MS = 2_000;

    private Garbage() {}

    /** Requires that exactly the chunks of current files are stored. */
    public static void requireClean(Cloud cloud, String when) {
        Set<String> needed = needed(cloud).keySet();
        long left = cloud.blobs().all().stream()
                .filter(blob -> !needed.contains(blob.key()))
                .count();
        Require.that(
                "garbage",
                left == 0,
                "collect() ran twice after the grace period, but chunks that no current file uses were still stored.",
                "collect() must delete all unused chunks, but " + left + " were left " + when + ".");
        needed(cloud).forEach((key, file) -> {
            if (!cloud.blobs().has(key)) {
                throw lostChunk(key, file);
            }
        });
    }

    /** The failure of a collector that has deleted a chunk of the file with this id. */
    public static Violation lostChunk(String key, String fileId) {
        return Violation.of(
                        "J1",
                        "collect() deleted a chunk that the current version of a file uses.",
                        "collect() deleted a chunk that the current version of the file \"" + fileId + "\" uses.")
                .about(key, fileId)
                .withHint(
                        "Check whether collect() read this file's row. It must read all of Schema.FILES: ids can contain"
                                + " any character and be prefixes of each other, and tombstones can lie between the files.");
    }

    /** An upload may expire when it took longer than a session; before that it can always be committed. */
    public static void judge(Request<CommitResult> upload, long began, String what) {
        Require.that(
                "answer",
                upload.isAnswered(),
                "An upload got no answer while it or a collection was paused.",
                "commit() must return a result for " + what + ", but the request is " + upload.state() + ".");
        long took = began == Long.MAX_VALUE ? 0 : upload.endedNanos() / 1_000_000 - began;
        boolean mayExpire = took > SESSION_MS - SLACK_MS;
        boolean hasExpired = upload.result() instanceof CommitResult.UploadExpired
                || upload.result() instanceof CommitResult.MissingChunks;
        if (upload.result() instanceof Committed || (mayExpire && hasExpired)) {
            return;
        }
        throw Violation.of(
                "session",
                "An upload that was younger than maxSessionMs could not be committed while a collection ran.",
                "commit() returned " + upload.result().getClass().getSimpleName() + " for " + what + ", but an upload"
                        + " must stay committable for " + SESSION_MS / 1_000 + " s while collect() runs.");
    }

    /** The same port, which refuses large pages and deletions of what was deleted. */
    public static <P> P limited(Class<P> type, P port, String method, int position, Set<String> deleted) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, called, arguments) -> {
                    if (called.getName().equals(method)) {
                        Require.that(
                                "pages",
                                (int) arguments[position] <= 100,
                                "A list or scan asked for more than 100 entries.",
                                "collect() may ask for 100 entries per page, but it called " + method + "() with a"
                                        + " limit of " + arguments[position] + ".");
                    }
                    if (called.getName().equals("deleteIf")) {
                        Require.that(
                                "calls",
                                deleted.add((String) arguments[0]),
                                "collect() called deleteIf() twice for the same chunk in one collection.");
                    }
                    try {
                        return called.invoke(port, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                }));
    }

    /** The id of a file that needs each chunk, by the chunk's key. */
    private static Map<String, String> needed(Cloud cloud) {
        Map<String, String> needed = new TreeMap<>();
        cloud.store().rows(Schema.FILES).stream()
                .filter(row -> row.value().manifest() != null)
                .forEach(row -> row.value()
                        .manifest()
                        .chunks()
                        .forEach(chunk -> needed.putIfAbsent(Schema.chunkKey(chunk.hash()), row.id())));
        return needed;
    }

    /** Waits for {@link #EXPIRY_MS}, aborts all open uploads and deletes all unused chunks. Nothing else may run meanwhile. */
    public static Request<?> expire(Cloud cloud, Instance machine) {
        return machine.begin("expire uploads and unused chunks", () -> {
            machine.time().sleep(EXPIRY_MS);
            List<Write> aborts = cloud.store().rows(Schema.UPLOADS).stream()
                    .filter(row -> row.value().state() == UploadState.OPEN)
                    .map(row -> new Write(
                            Schema.UPLOADS,
                            row.id(),
                            new UploadRow(
                                    row.value().ns(),
                                    UploadState.ABORTED,
                                    row.value().createdAtMs())))
                    .toList();
            cloud.store().transact(List.of(), aborts);
            Set<String> needed = needed(cloud).keySet();
            cloud.blobs().all().stream()
                    .filter(blob -> !needed.contains(blob.key()))
                    .forEach(blob -> cloud.blobs().deleteIf(blob.key(), blob.generation()));
            return null;
        });
    }
}
