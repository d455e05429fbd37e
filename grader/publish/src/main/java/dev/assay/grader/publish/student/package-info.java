/**
 * What a student gets: a lab's project with everything that is needed to work on it. It is made of the checkout's
 * launchers, the skeleton, and those jars of the built program that tell nothing hidden.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.publish.student;
