package dev.assay.grader.cli.course;

import java.nio.file.Path;

/** The type of an option that names a file to write. {@link OutputGuard} checks each before its command starts. */
record OutputFile(Path path) {
    @Override
    public String toString() {
        return path.toString();
    }
}
