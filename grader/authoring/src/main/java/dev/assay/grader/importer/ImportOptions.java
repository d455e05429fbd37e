package dev.assay.grader.importer;

import dev.assay.grader.lab.JUnitRuntime;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What an instructor says about a project to import.
 *
 * @param solution the folder of the solution, if it is not the project's main source folder
 * @param starter the folder of the starter code
 * @param hidden globs for the test files that students do not get
 * @param tests globs for the only test files to import; empty for all
 * @param libraries jars that the tests use, or folders of such jars
 * @param skipsFailing whether tests that the solution does not pass are left out, instead of stopping the import
 * @param dependencies Maven coordinates of further libraries
 * @param shared folders with the sources of other modules
 * @param supplied globs for the sources that belong to the course
 * @param published globs for test files that students get although they would be hidden by default
 * @param runtime empty to let the import choose
 * @param cases empty if the project has only JUnit tests
 */
public record ImportOptions(
        Path project,
        Optional<Path> solution,
        Optional<Path> starter,
        List<String> hidden,
        List<String> tests,
        List<Path> libraries,
        boolean skipsFailing,
        List<String> dependencies,
        List<Path> shared,
        List<String> supplied,
        List<String> published,
        Optional<JUnitRuntime> runtime,
        Optional<CaseOptions> cases) {}
