package dev.assay.grader.authoring.importer.files;

import dev.assay.exam.protocol.EmbeddedDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the files of embedded databases. */
public final class DatabaseFiles {
    private static final Pattern OF_H2 = Pattern.compile(".*\\.(mv|h2)\\.db");
    private static final Pattern OF_HSQLDB = Pattern.compile("(.*)\\.(script|properties|data|backup|lobs|log)");

    private DatabaseFiles() {}

    /** The main file of the database that this file is a part of; empty if it is of none. */
    public static Optional<Path> databaseOf(Path file) {
        String name = file.getFileName().toString();
        Matcher part = OF_HSQLDB.matcher(name);
        if (part.matches()) {
            Path script = file.resolveSibling(part.group(1) + ".script");
            boolean isComplete =
                    Files.exists(script) && Files.exists(file.resolveSibling(part.group(1) + ".properties"));
            return isComplete ? Optional.of(script) : Optional.empty();
        }
        return OF_H2.matcher(name).matches() || EmbeddedDatabase.isSqliteFile(file)
                ? Optional.of(file)
                : Optional.empty();
    }
}
