package dev.assay.grader.lab;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the code of a JUnit lab expects of the project that it was imported from.
 *
 * @param properties the system properties of the tests
 * @param sourceFolders folders, from the tests' working folder, in which they find the submitted sources; "." for itself
 * @param usesTestLibraries whether submissions are compiled with JUnit and the other libraries that come with Assay
 */
public record ProjectSettings(
        SortedMap<String, String> properties, List<String> sourceFolders, boolean usesTestLibraries) {
    /** The settings of a lab whose manifest states none. */
    public static final ProjectSettings NONE = new ProjectSettings(new TreeMap<>(), List.of(), false);

    /** Copies the collections. */
    public ProjectSettings {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
        sourceFolders = List.copyOf(sourceFolders);
    }
}
