/**
 * The gradebook. Data flows one way: readers turn files into the records of the model, the store keeps them, a pure
 * calculation makes final grades and problems, and writers export those. {@link dev.assay.grader.course.update.Gradebook}
 * connects the store with the calculation. This package has only what several layers need.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.course;
