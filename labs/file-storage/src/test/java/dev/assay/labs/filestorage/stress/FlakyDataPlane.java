package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.filestorage.DataPlane;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chunks in memory. Each distinct call may fail several times, without effect, before it works. In grading, B4 and B5
 * charge for repeated chunks and the number of attempts, so this class does not.
 */
final class FlakyDataPlane implements DataPlane {
    private static final int TRIES = 3;
    /** A call that fails three times also outlasts the further attempts that grading tolerates. */
    private static final int FAILURES_IN_OUTAGE = 64;

    private final RandomStream random;
    private final Map<String, byte[]> stored = new TreeMap<>();
    private final Set<String> everStored = new HashSet<>();
    private final Map<String, Integer> planned = new HashMap<>();
    private final Map<String, Integer> failed = new HashMap<>();
    private int maxFailures;

    FlakyDataPlane(RandomStream random) {
        this.random = random;
    }

    /** Failures are drawn and counted again. */
    void startUpload(boolean mayFailThrice) {
        maxFailures = mayFailThrice ? TRIES : TRIES - 1;
        planned.clear();
        failed.clear();
    }

    /** Deletes some chunks, as a collector may between two uploads. */
    void collectSome() {
        stored.keySet().removeIf(_ -> random.chance(300));
    }

    boolean hasFailed() {
        return !failed.isEmpty();
    }

    boolean hasFailedThrice() {
        return failed.values().stream().anyMatch(failures -> failures >= TRIES);
    }

    private void attempt(String call) {
        int failures = failed.getOrDefault(call, 0);
        Require.that(
                "upload",
                failures < TRIES || !Conventions.areEnforced(),
                "A call that had failed three times was tried again.");
        int drawn = planned.computeIfAbsent(call, any -> Draw.oneOf(random, 0, 0, 0, 0, 1, 2, 2, maxFailures));
        if (failures < (drawn == TRIES ? FAILURES_IN_OUTAGE : drawn)) {
            failed.put(call, failures + 1);
            throw random.chance(500) ? new Unavailable(call) : new OutcomeUnknown(call);
        }
    }

    @Override
    public Set<String> missing(String uploadId, List<String> hashes) {
        attempt("missing " + hashes);
        Set<String> missing = new TreeSet<>(hashes);
        missing.removeAll(stored.keySet());
        return missing;
    }

    @Override
    public void putChunk(String uploadId, String hash, byte[] data) {
        if (!Cloud.DIGEST.sha256(data).equals(hash)) {
            throw new IllegalArgumentException("the chunk's bytes do not have the hash " + hash);
        }
        Require.that(
                "J7",
                !stored.containsKey(hash) || !Conventions.areEnforced(),
                "An upload sent a chunk that was already stored.");
        attempt("putChunk " + hash);
        stored.put(hash, data.clone());
        Situation.CHUNK_SENT_AGAIN.reachedIf(!everStored.add(hash));
    }

    @Override
    public Optional<byte[]> getChunk(String hash) {
        return Optional.ofNullable(stored.get(hash)).map(byte[]::clone);
    }
}
