package dev.assay.grader.publish.student;

import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.publish.ClosedClasses;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tests of a JUnit lab that go into a student package. They are published as sources, so a hidden test is opened
 * only if it needs no file that has a closed test.
 *
 * @param manifest the lab's manifest, in which the opened tests are marked
 * @param closed what students do not get of the course's jars with these tests
 */
record PublishedJUnitTests(LabManifest manifest, TestJar jar, ClosedClasses closed) {
    static PublishedJUnitTests of(Lab lab, StudentPackage.Contents contents) throws IOException {
        TestJar whole = TestJar.read(lab.publicJar());
        TestJar open = contents.hasStress() ? whole : withoutStressTests(whole, lab.stated());
        LabManifest assigned =
                contents.hasStress() ? lab.manifest() : lab.manifest().withoutStressTests();
        if (!contents.hasOpenTests()) {
            return of(lab, assigned, open);
        }
        TestJar all = whole.with(TestJar.read(lab.hiddenJar()));
        Set<String> closed = lab.stated().tests().stream()
                .filter(lab.stated().guidance()::isClosed)
                .flatMap(PublishedJUnitTests::classes)
                .collect(Collectors.toSet());
        List<Test> opened = assigned.tests().stream()
                .filter(test -> test.isHidden()
                        && Collections.disjoint(
                                needs(classes(test).toList(), all).keySet(), closed))
                .toList();
        SortedMap<String, byte[]> classes =
                needs(opened.stream().flatMap(PublishedJUnitTests::classes).toList(), all);
        SortedMap<String, String> sources = new TreeMap<>(all.sources());
        sources.keySet().retainAll(classes.keySet().stream().map(all::sourceOf).toList());
        SortedMap<String, byte[]> resources = new TreeMap<>(all.resources());
        if (!closed.isEmpty()) {
            resources
                    .keySet()
                    .removeIf(path -> sources.values().stream().noneMatch(text -> names(text, path, assigned)));
        }
        return of(lab, assigned.opening(opened), open.with(new TestJar(classes, sources, resources)));
    }

    private static PublishedJUnitTests of(Lab lab, LabManifest manifest, TestJar jar) throws IOException {
        ClosedClasses closed = ClosedClasses.of(lab, jar);
        return new PublishedJUnitTests(manifest, closed.removedFrom(jar), closed);
    }

    /** Removes the files that stress tests need and public tests do not. */
    private static TestJar withoutStressTests(TestJar jar, LabManifest lab) {
        Set<String> removed = new HashSet<>(neededBy(lab.guidance().stress(), jar));
        removed.removeAll(neededBy(lab.withPublicTests().tests(), jar));
        SortedMap<String, byte[]> classes = new TreeMap<>(jar.classes());
        SortedMap<String, String> sources = new TreeMap<>(jar.sources());
        classes.keySet().removeAll(removed);
        removed.forEach(name -> sources.remove(jar.sourceOf(name)));
        return new TestJar(classes, sources, jar.resources());
    }

    private static Set<String> neededBy(List<Test> tests, TestJar jar) {
        return needs(tests.stream().flatMap(PublishedJUnitTests::classes).toList(), jar)
                .keySet();
    }

    /** Whether a source names a resource. Cases in different folders often share a file name, such as 1.in. */
    private static boolean names(String source, String path, LabManifest lab) {
        boolean isCase = lab.has(Capability.CONSOLE_PROGRAM) && path.startsWith(JUnitSources.CASES);
        return isCase
                ? (source.contains('"' + path.substring(JUnitSources.CASES.length()) + '"')
                        || source.contains(path + '"'))
                : source.contains(path.substring(path.lastIndexOf('/') + 1) + '"');
    }

    /** The internal names of the classes that a test runs in. */
    private static Stream<String> classes(Test test) {
        return Stream.of(test.type().split("/")).map(name -> name.replace('.', '/'));
    }

    /** The classes that some classes need, with all other classes of their source files. */
    private static SortedMap<String, byte[]> needs(List<String> roots, TestJar all) {
        Map<String, byte[]> classes = all.classes();
        Set<String> names = new HashSet<>(roots);
        while (true) {
            SortedMap<String, byte[]> reached = ClassReferences.closure(names, classes::get);
            Set<String> files = reached.keySet().stream().map(all::sourceOf).collect(Collectors.toSet());
            if (!names.addAll(all.classes().keySet().stream()
                    .filter(name -> files.contains(all.sourceOf(name)))
                    .toList())) {
                return reached;
            }
        }
    }
}
