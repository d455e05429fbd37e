package dev.assay.labs.filestorage.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.Schema;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Request;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.TreeSet;

/** The rules for garbage collection in a {@link Cloud}. */
public final class Garbage {
    private static final long SESSION_MS = Cloud.SESSION_MS;
    private static final long SLACK_MS = 2_000;

    private Garbage() {}

    /** Requires that exactly the chunks of current files are stored. */
    public static void requireClean(Cloud cloud, String when) {
        Set<String> needed = new TreeSet<>();
        cloud.store().rows(Schema.FILES).stream()
                .filter(row -> row.value().manifest() != null)
                .forEach(row ->
                        row.value().manifest().chunks().forEach(chunk -> needed.add(Schema.chunkKey(chunk.hash()))));
        long left = cloud.blobs().all().stream()
                .filter(blob -> !needed.contains(blob.key()))
                .count();
        Require.that(
                "garbage",
                left == 0,
                "Chunks that no current file has were left after two collections later than the grace period.",
                "Garbage is left: " + left + " chunks, " + when + ".");
        needed.forEach(
                key -> Require.that("J1", cloud.blobs().has(key), "A chunk that a current file needs was deleted."));
    }

    /** An upload may expire when it took longer than a session; before that it can always be committed. */
    public static void judge(Request<CommitResult> upload, long began, String what) {
        Require.that(
                "answer",
                upload.isAnswered(),
                "An upload got no answer while it or a collection was paused.",
                "No answer comes to " + what + ": " + upload.state() + ".");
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
                "The answer " + upload.result().getClass().getSimpleName() + " to " + what
                        + " is wrong: an upload can be committed for " + SESSION_MS / 1_000 + " s.");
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
                                "A " + method + " asks for " + arguments[position] + " entries; 100 are allowed.");
                    }
                    if (called.getName().equals("deleteIf")) {
                        Require.that(
                                "calls",
                                deleted.add((String) arguments[0]),
                                "A chunk is deleted twice in one collection.");
                    }
                    try {
                        return called.invoke(port, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                }));
    }
}
