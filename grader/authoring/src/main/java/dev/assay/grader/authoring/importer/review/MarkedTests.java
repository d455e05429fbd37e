package dev.assay.grader.authoring.importer.review;

import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.HiddenNames;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.lab.LabManifest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the public files with a test that has the tag {@code hidden}, or is in a nested class whose name says that it is
 * hidden. A tag may be inherited, composed or a constant, so only the class files show it.
 */
public final class MarkedTests {
    private static final String TAG = "hidden";

    private MarkedTests() {}

    /**
     * The places of those files.
     *
     * @param earlier the lab before an update; students already have its public tests
     * @param published the files that the instructor wants to publish anyway
     */
    public static List<String> in(
            JUnitSources lab, JUnitBuild build, Surefire surefire, LabManifest earlier, Globs published) {
        HiddenNames names = new HiddenNames(JavaFile.of(lab.reference()));
        Set<String> known = earlier.declaredTests().stream()
                .filter(test -> !test.isHidden())
                .map(LabManifest.Test::method)
                .collect(Collectors.toSet());
        TestJar open = build.publicTests();
        Set<String> paths = TestList.of(build).overloads().stream()
                .filter(test -> surefire.admits(test) && !known.contains(test.withoutParameters()))
                .filter(test -> isMarked(test, names))
                .map(test -> test.testClass().replace('.', '/'))
                .filter(name -> open.classFile(name) != null)
                .map(open::sourceOf)
                .collect(Collectors.toSet());
        return JavaFile.of(lab.publicTests().sources()).stream()
                .filter(file -> paths.contains(file.source().path()) && !published.select(file))
                .map(file -> file.source().place())
                .toList();
    }

    private static boolean isMarked(TestMethod test, HiddenNames names) {
        String innermost = test.method().replaceAll("#.*|.*/", "");
        return test.groups().tags().stream().anyMatch(TAG::equalsIgnoreCase)
                || Stream.of(innermost.split("\\$", -1)).skip(1).anyMatch(names::select);
    }
}
