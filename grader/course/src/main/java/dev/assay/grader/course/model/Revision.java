package dev.assay.grader.course.model;

import java.time.Instant;

/**
 * One version of the course file, or of all the files in one of its fields. It replaces the previous version.
 *
 * @param number 0 before it is stored
 * @param labId empty for the course file and the class list
 * @param isOldCopy whether the files repeat an earlier revision and were saved before the one that they replace
 */
public record Revision(
        long number, String labId, Source.Role role, String digest, Instant recordedAt, boolean isOldCopy) {}
