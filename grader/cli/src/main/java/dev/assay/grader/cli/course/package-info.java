/** Commands for instructors: grading one submission or a class, and the gradebook. */
package dev.assay.grader.cli.course;
