/** Commands for lab authors. */
package dev.assay.grader.cli.author;
