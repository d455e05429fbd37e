package dev.assay.labs.mapreduce.testbed;

/**
 * A worker's call of map or reduce.
 *
 * @param function {@code map} or {@code reduce}
 * @param key its first argument
 * @param fromMillis when it began
 * @param toMillis when it ends
 */
public record JobCall(String function, String key, long fromMillis, long toMillis) {}
