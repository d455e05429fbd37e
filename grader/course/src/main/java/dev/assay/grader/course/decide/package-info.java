/**
 * Staff's decisions as operations for any interface. They check a request, record it, and return its effect as data.
 * Internal: not part of the supported API.
 */
package dev.assay.grader.course.decide;
