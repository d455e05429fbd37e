package dev.assay.grader.authoring.importer.read;

import dev.assay.grader.authoring.importer.description.CaseOptions;
import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.Jar;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.input.lab.JUnitRuntime;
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
 * @param allowed further classes of the JDK that student code may use
 * @param runtime empty to let the import choose
 * @param cases empty if the project has only JUnit tests
 * @param data globs for further data files
 * @param handout a Markdown or PDF file
 * @param heapMegabytes empty for the default, or the lab's present heap
 * @param acceptsWeakTests whether the import goes on although a program that computes nothing earns most points. This
 *     concerns one import, so it is no part of the description.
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
        List<String> allowed,
        Optional<JUnitRuntime> runtime,
        Optional<CaseOptions> cases,
        List<String> data,
        Optional<Path> handout,
        Optional<Integer> heapMegabytes,
        boolean acceptsWeakTests) {
    /** What the options say about the project in {@code root}, apart from its cases. */
    ProjectDescription describe(Path root) {
        var found = new ProjectDescription.Builder(root, "the command line");
        solution.ifPresent(folder -> found.add(Field.SOLUTION, folder));
        starter.ifPresent(folder -> found.add(Field.STARTER, folder));
        runtime.ifPresent(chosen -> found.add(Field.RUNTIME, chosen));
        handout.ifPresent(file -> found.add(Field.HANDOUT, file));
        heapMegabytes.ifPresent(size -> found.add(Field.HEAP, size));
        found.addAll(Field.DATA, data);
        found.addAll(Field.HIDDEN, hidden);
        found.addAll(Field.TESTS, tests);
        found.addAll(Field.SHARED, shared);
        found.addAll(Field.SUPPLIED, supplied);
        found.addAll(Field.PUBLIC, published);
        found.addAll(Field.ALLOW, allowed);
        libraries.forEach(path -> found.add(Field.JARS, new Jar(path, Jar.Scope.ANY)));
        dependencies.stream()
                .map(text -> text.split(":", 3))
                .forEach(parts -> found.add(Field.DEPENDENCIES, new Coordinates(parts[0], parts[1], parts[2])));
        if (skipsFailing) {
            found.add(Field.SKIP_FAILING, true);
        }
        return found.build();
    }
}
