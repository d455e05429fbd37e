/** The hooks that charge for instructions, memory and call depth. Internal. */
package dev.assay.grader.weave.metering;
