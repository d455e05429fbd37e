package dev.assay.grader.importer.description;

import java.util.regex.Pattern;

/** A named value, such as a system property. */
public record Setting(String name, String value) {
    /** The system properties that tests may get: not those that the JVM, JUnit or Assay read when they start. */
    public static final Pattern PROPERTY_NAME =
            Pattern.compile("(?!(java|javax|jdk|sun|user|file|line|path|os|junit|assay)\\.)[A-Za-z_][\\w.-]*");
}
