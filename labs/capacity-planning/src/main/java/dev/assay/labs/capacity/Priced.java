package dev.assay.labs.capacity;

/** A plan, or a part of one. */
public interface Priced {
    /** The price, by the figures in {@link Catalog}. */
    double dollarsPerMonth();
}
