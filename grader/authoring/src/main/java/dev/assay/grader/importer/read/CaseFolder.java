package dev.assay.grader.importer.read;

import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.ProjectDescription;
import java.nio.file.Path;

/** Describes the input and output files of a project. */
final class CaseFolder {
    private CaseFolder() {}

    static ProjectDescription read(Path root, ImportOptions options) {
        var found = new ProjectDescription.Builder(root, "--cases");
        options.cases().ifPresent(cases -> found.add(Field.CASES, cases));
        return found.build();
    }
}
