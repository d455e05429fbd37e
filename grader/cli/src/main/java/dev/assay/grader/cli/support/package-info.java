/**
 * Options, exit codes and output files that commands of several audiences share.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.support;
