package dev.assay.grader.publish.student;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tests that go into a student package. Hidden classes are added only if an opened test reaches them, so what serves
 * closed tests alone stays out.
 */
final class PublishedTests {
    private static final String CLASS = ".class";
    private static final Pattern CLASS_NAME = Pattern.compile("[a-z]\\w*(?:/[\\w$]+)+");

    private final SortedMap<String, byte[]> all = new TreeMap<>();
    private final Set<String> kept = new TreeSet<>();
    /** Those of the kept files whose sources may be published. */
    private final Set<String> readable;

    private final LabManifest manifest;

    PublishedTests(Lab lab, StudentPackage.Contents contents) throws IOException {
        LabManifest assigned = lab.manifest();
        all.putAll(entries(lab.publicJar()));
        kept.addAll(all.keySet());
        if (contents.hasOpenTests()) {
            all.putAll(entries(lab.hiddenJar()));
        }
        List<Test> opened = contents.hasOpenTests() ? openable(assigned, lab.stated()) : List.of();
        LabManifest ofCourse = (contents.hasStress() ? assigned : assigned.withoutStressTests()).opening(opened);
        if (!contents.hasStress()) {
            Set<String> folders = lab.stated().guidance().stress().stream()
                    .map(test -> folder(file(test)))
                    .collect(Collectors.toSet());
            kept.removeIf(name -> folders.contains(folder(name)));
        }
        keepTestsOf(ofCourse);
        readable = Set.copyOf(kept);
        manifest = contents.hasClosedTests() ? ofCourse.opening(graded(ofCourse)) : ofCourse;
        keepTestsOf(manifest);
    }

    private void keepTestsOf(LabManifest lab) {
        lab.tests().stream().filter(test -> !test.isHidden()).forEach(test -> kept.add(file(test)));
        kept.addAll(reachedFrom(kept));
    }

    private static List<Test> graded(LabManifest lab) {
        return lab.tests().stream()
                .filter(test -> test.isHidden() && test.points() > 0)
                .toList();
    }

    /** The lab's manifest with the chosen tests. */
    LabManifest manifest() {
        return manifest;
    }

    /** The contents of the package's public.jar. */
    byte[] jar() {
        Bundle jar = new Bundle();
        kept.forEach(name -> jar.add(name, all.get(name)));
        return jar.zipped();
    }

    /** The files in that jar, by name. */
    SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>(all);
        files.keySet().retainAll(kept);
        return files;
    }

    /** Whether the source at this path, such as {@code dev/assay/labs/raft/stress/Search.java}, goes with them. */
    boolean hasSource(String path) {
        String folder = folder(path);
        return readable.stream()
                .filter(name -> name.endsWith(CLASS) && folder(name).equals(folder))
                .anyMatch(name -> path.endsWith("/package-info.java") || path.equals(folder + sourceName(name)));
    }

    /** The tests with points, except closed ones and those whose classes use a closed test's class. */
    private List<Test> openable(LabManifest lab, LabManifest whole) {
        Set<String> closed = whole.tests().stream()
                .filter(whole.guidance()::isClosed)
                .map(PublishedTests::file)
                .collect(Collectors.toSet());
        List<Test> openable = graded(lab).stream()
                .filter(test -> reachedFrom(Set.of(file(test))).stream().noneMatch(closed::contains))
                .toList();
        if (openable.isEmpty()) {
            throw new InvalidLab(List.of(("%s has no test that can be opened: every test is closed or shares a"
                            + " class with a closed test. Move the closed tests into classes of their own")
                    .formatted(lab.id())));
        }
        return openable;
    }

    private Set<String> reachedFrom(Collection<String> roots) {
        Set<String> reached = new TreeSet<>();
        Deque<String> next = new ArrayDeque<>(roots);
        while (!next.isEmpty()) {
            String name = next.pop();
            if (!all.containsKey(name) || !reached.add(name) || !name.endsWith(CLASS)) {
                continue;
            }
            // Class names occur in descriptors and signatures too, which are texts of the constant pool.
            for (PoolEntry entry : ClassFile.of().parse(all.get(name)).constantPool()) {
                if (entry instanceof Utf8Entry text) {
                    CLASS_NAME.matcher(text.stringValue()).results().forEach(found -> next.add(found.group() + CLASS));
                }
            }
        }
        return reached;
    }

    private String sourceName(String name) {
        return ClassFile.of()
                .parse(all.get(name))
                .findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("");
    }

    private static String file(Test test) {
        return test.type().replace('.', '/') + CLASS;
    }

    private static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private static Map<String, byte[]> entries(Path jar) throws IOException {
        return Files.exists(jar) ? Jars.read(jar, _ -> true) : new TreeMap<>();
    }
}
