/**
 * Begins labs: writes everything that a lab consists of around one small example, which its author then replaces piece
 * by piece while `assay verify` stays green.
 */
package dev.assay.grader.scaffold;
