/**
 * The subcommands of {@code assay publish}.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.publish;
