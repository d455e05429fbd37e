/** Computes what compiled code costs, and where that is charged. Writes no code. Internal. */
package dev.assay.grader.weave.costs;
