/** The randomized search of {@code assay stress}. These checks give no points, and {@code assay check} skips them. */
package dev.assay.labs.transactions.stress;
