package dev.assay.labs.capacity;

/**
 * The kinds of database machine, with invented figures. Reads and writes share a machine: half of its reads and half
 * of its writes together use all of it.
 */
public enum Engine {
    /** 8,000 reads or 2,000 writes a second, and 2,000 GB, for $600. Transactions need this engine. */
    SQL(8_000, 2_000, 2_000, 600),

    /** 4,000 reads or 10,000 writes a second, and 4,000 GB, for $600. */
    WIDE_COLUMN(4_000, 10_000, 4_000, 600),

    /**
     * 50,000 reads or writes a second, and 32 GB, for $200. It forgets everything in a restart, so it is only for data
     * that can be rebuilt.
     */
    MEMORY(50_000, 50_000, 32, 200);

    private final double readsPerSecond;
    private final double writesPerSecond;
    private final double gigabytes;
    private final double dollarsPerMonth;

    Engine(double readsPerSecond, double writesPerSecond, double gigabytes, double dollarsPerMonth) {
        this.readsPerSecond = readsPerSecond;
        this.writesPerSecond = writesPerSecond;
        this.gigabytes = gigabytes;
        this.dollarsPerMonth = dollarsPerMonth;
    }

    /** The capacity of a machine that only reads. */
    public double readsPerSecond() {
        return readsPerSecond;
    }

    /** The capacity of a machine that only writes, with asynchronous copies. */
    public double writesPerSecond() {
        return writesPerSecond;
    }

    /** The size of a machine's disk or memory. */
    public double gigabytes() {
        return gigabytes;
    }

    /** The price of a machine. */
    public double dollarsPerMonth() {
        return dollarsPerMonth;
    }
}
