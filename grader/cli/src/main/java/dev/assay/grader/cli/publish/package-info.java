/** The subcommands of {@code assay publish}. */
package dev.assay.grader.cli.publish;
