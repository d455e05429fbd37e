/** The hooks for JUnit labs and their efficiency assertions. Internal. */
package dev.assay.grader.weave.junit;
