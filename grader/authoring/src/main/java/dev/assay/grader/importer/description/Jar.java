package dev.assay.grader.importer.description;

import java.nio.file.Path;

/**
 * A jar, or a folder of jars.
 *
 * @param isForMain whether the main code is compiled against it, and not only the tests
 */
public record Jar(Path path, boolean isForMain) {}
