/** Decides which classes and methods of the JDK are replaced, and by what. Internal. */
package dev.assay.grader.weave.relocation;
