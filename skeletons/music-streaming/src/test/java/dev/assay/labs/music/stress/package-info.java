/** The randomized search that {@code assay stress} runs. */
package dev.assay.labs.music.stress;
