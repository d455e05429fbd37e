/** The randomized search that {@code assay stress} runs. */
package dev.assay.labs.chat.stress;
