/** The hooks that connect code to the metered copies of the JDK's classes. Internal. */
package dev.assay.grader.weave.library;
