package dev.assay.exam.child.limits;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/** Measures how slowly this JVM runs ordinary code, in CPU time, so that other load on the machine does not matter. */
final class MachineSpeed {
    private static final int ROUNDS = 5;
    private static final int LOOKUPS = 100_000;
    private static final int KEYS = 100;
    /** About what a lookup and an update take with the C1 compiler on a fully loaded two-core virtual machine. */
    private static final double ORDINARY_NANOS_PER_LOOKUP = 50;

    private MachineSpeed() {}

    /** How many times slower than an ordinary machine this one is. Takes about 25 ms there. */
    static double slowdown() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long fastestNanos = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long start = threads.getCurrentThreadCpuTime();
            Map<Integer, Integer> map = new HashMap<>();
            for (int i = 0; i < LOOKUPS; i++) {
                map.put(i % KEYS, map.getOrDefault((i + 1) % KEYS, 0) ^ 1);
            }
            fastestNanos = Math.min(fastestNanos, threads.getCurrentThreadCpuTime() - start);
        }
        return fastestNanos / (ORDINARY_NANOS_PER_LOOKUP * LOOKUPS);
    }
}
