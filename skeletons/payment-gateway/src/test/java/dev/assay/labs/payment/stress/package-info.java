/** The randomized search that {@code assay stress} runs. It is worth no points. */
package dev.assay.labs.payment.stress;
