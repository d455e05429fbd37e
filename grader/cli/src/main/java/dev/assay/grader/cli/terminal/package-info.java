/** Standard output and standard error: colours, width, progress, and safe output in CI logs. */
package dev.assay.grader.cli.terminal;
