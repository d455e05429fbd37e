package dev.assay.grader.importer.description;

/** A named value, such as a system property. */
public record Setting(String name, String value) {}
