package dev.assay.exam.child.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Notices if the machine's disk may have failed one test. Student code can catch the exception, and JUnit deletes its
 * temporary files, so the evidence is that the test wrote files while the disk had less room than the test may use.
 */
final class DiskWatch {
    /** Longer than a tick of the clock that the kernel uses for file times. */
    private static final long TICK_MILLIS = 15;

    private final Path root;
    private final List<Path> paths;
    private final LongSupplier roomBytes;
    private final List<Long> times;
    private long minRoomBytes = Long.MAX_VALUE;

    /**
     * Starts watching, before a test.
     *
     * @param paths the files and folders that the test starts with
     * @param roomBytes the free space plus what the test's folder uses
     */
    DiskWatch(Path root, List<Path> paths, LongSupplier roomBytes) throws InterruptedException {
        this.root = root;
        this.paths = paths;
        this.roomBytes = roomBytes;
        times = times();
        if (sample()) {
            Thread.sleep(TICK_MILLIS);
        }
    }

    /** Measures the room, and returns whether it has been too small at any measurement. */
    synchronized boolean sample() {
        minRoomBytes = Math.min(minRoomBytes, roomBytes.getAsLong());
        return minRoomBytes < PrivateFolder.MAX_BYTES;
    }

    /** Why a failure of the test must not be scored, with the remedy; empty if the disk is not a possible cause. */
    Optional<String> shortage() {
        return (sample() && !times.equals(times())) || refusesFile()
                ? Optional.of(
                        "%s has too little disk space for a test that may write %d MB. Free some space there, and grade again."
                                .formatted(root.getParent(), PrivateFolder.MAX_BYTES >> 20))
                : Optional.empty();
    }

    private List<Long> times() {
        return paths.stream().map(path -> path.toFile().lastModified()).toList();
    }

    /** The free space shows neither quotas nor a lack of inodes. The test process has the C locale's messages. */
    private boolean refusesFile() {
        try {
            Files.delete(Files.write(root.resolve(".probe"), new byte[1]));
            return false;
        } catch (IOException e) {
            return e.toString().matches("(?is).*(no space left on device|quota exceeded)");
        }
    }
}
