/**
 * The pages that students read about a lab. What such a page shows of a run, as a transcript or as a drawing, is made
 * by that run: here it is made anew, and compared with what the page says.
 */
package dev.assay.grader.handout;
