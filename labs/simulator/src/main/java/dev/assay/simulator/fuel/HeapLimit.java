package dev.assay.simulator.fuel;

/** Stops code that keeps what it allocates. Otherwise, the collector would struggle for a long time before it gave up. */
public final class HeapLimit {
    private static final long CHECK_INTERVAL_BYTES = 32 << 20;

    /** More than the young generation, so that short-lived garbage never causes a full collection. */
    private static final long MARGIN_BYTES = 24 << 20;

    private final long maxLiveBytes;

    /** After how many allocated bytes the heap is next looked at. */
    long nextCheckBytes;

    /** A limit that applies only after {@code freeBytes} have been allocated. */
    public HeapLimit(long freeBytes, long maxLiveBytes) {
        this.nextCheckBytes = freeBytes;
        this.maxLiveBytes = maxLiveBytes;
    }

    boolean isExceeded(long allocatedBytes) {
        if (allocatedBytes <= nextCheckBytes) {
            return false;
        }
        nextCheckBytes = allocatedBytes + CHECK_INTERVAL_BYTES;
        if (usedBytes() <= maxLiveBytes + MARGIN_BYTES) {
            return false;
        }
        System.gc();
        return usedBytes() > maxLiveBytes;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
