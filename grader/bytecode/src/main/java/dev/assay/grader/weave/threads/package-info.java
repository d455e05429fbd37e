/** The hooks that report to the scheduler and the race detector in a lab with threads. Internal. */
package dev.assay.grader.weave.threads;
