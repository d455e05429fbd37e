/** Options, exit codes and output files that commands of several audiences share. */
package dev.assay.grader.cli.support;
