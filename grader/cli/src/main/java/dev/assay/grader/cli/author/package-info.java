/**
 * Commands for lab authors.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.cli.author;
