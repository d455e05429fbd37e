package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * Where a submission came from, and what other readings say about it.
 *
 * @param run the latest run that delivered it
 * @param firstRun the first run that delivered it
 * @param isLeftOver whether a later reading of the same file no longer has it
 * @param absentAt when the student's work was last read without this code; empty if it was there from the start
 * @param isWorksheetMismatched whether its time changed while the download did not, or the reverse
 * @param isOverwritten whether an earlier run had another upload with the same path and time
 */
public record Provenance(
        Run run,
        Run firstRun,
        boolean isLeftOver,
        Optional<Instant> absentAt,
        boolean isWorksheetMismatched,
        boolean isOverwritten) {}
