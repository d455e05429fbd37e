/** The stress tests of the primary-backup lab, which {@code assay stress} runs with many seeds. */
package dev.assay.labs.primarybackup.stress;
