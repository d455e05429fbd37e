package dev.assay.labs.hashing;

/**
 * A piece of the circle whose owner changes: all positions clockwise from {@code fromExclusive} up to
 * {@code toInclusive}. It may wrap around the end of the circle. If both ends are the same, it is the whole circle.
 *
 * @param fromExclusive where it begins; this position is not part of it
 * @param toInclusive where it ends; this position is part of it
 * @param source its previous owner
 * @param target its new owner
 */
public record Arc(long fromExclusive, long toInclusive, String source, String target) {}
