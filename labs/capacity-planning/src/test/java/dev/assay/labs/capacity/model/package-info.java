/**
 * The fluid model through which the tests run a plan.
 *
 * <p>It moves rates instead of single requests, in steps of 10 seconds. Its only state is a queue's backlog, a cache's
 * contents, and the requests that clients retry. A closed formula could not show a collapse that outlasts its cause,
 * and sampling requests would make verdicts near a limit random. The model uses only basic arithmetic, so it gives the
 * same result on every JVM.
 */
package dev.assay.labs.capacity.model;
