/**
 * Standard output and standard error: colours, width, progress, and safe output in CI logs.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.terminal;
