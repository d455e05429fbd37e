/**
 * The program to install: what an instructor unpacks anywhere and starts, without a checkout and without a build.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.publish.program;
