package dev.assay.grader.course.model;

import java.util.Optional;

/**
 * A score that a regrade has replaced with one that has lost points.
 *
 * @param number counts the falls of the same sources in a lab, from 1; an acceptance names it
 * @param account whose score it was; empty if that is unknown, so that it concerns everyone with these sources
 */
public record LoweredScore(int number, Optional<String> account, StoredScore score) {}
