/** Commands for students, and what only they use. */
package dev.assay.grader.cli.student;
