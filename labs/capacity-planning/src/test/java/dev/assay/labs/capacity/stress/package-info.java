/** The tests of {@code assay stress}. */
package dev.assay.labs.capacity.stress;
