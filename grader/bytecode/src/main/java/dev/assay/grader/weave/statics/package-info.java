/** Gives each simulated process its own static fields, before the code is metered. Internal. */
package dev.assay.grader.weave.statics;
