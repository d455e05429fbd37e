/**
 * The course's web application. It stores facts through the gradebook, and shows what the gradebook calculates.
 * Internal: not part of the supported API.
 */
package dev.assay.grader.server;
