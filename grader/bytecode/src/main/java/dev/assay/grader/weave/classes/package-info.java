/** Reads class files, and turns lambdas and the methods of records into ordinary bytecode. Internal. */
package dev.assay.grader.weave.classes;
