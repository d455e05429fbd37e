package dev.assay.grader.cli.student;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.ClosedClasses;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Tells the user of an installed Assay that the tests come from a project's own copy of the lab.
 *
 * @param tests which tests those are, and how to avoid them; empty if they equal the installed ones
 */
record CopyNotice(Optional<String> tests) {
    private static final CopyNotice NONE = new CopyNotice(Optional.empty());

    /** Compares the lab that a command is about to run with the installed lab of the same id. */
    static CopyNotice of(Installation installed, Lab used) throws IOException {
        String id = used.manifest().id();
        if (!installed.labFolders().ids().contains(id)) {
            return ofCopy(id, "is not installed here", "--labs PACK --no-own-tests");
        }
        if (installed.labFolders().folder(id).equals(used.folder())) {
            return NONE;
        }
        try {
            return isPublishedFrom(used.folder(), installed.labFolders().lab(id))
                    ? NONE
                    : ofCopy(id, "differs from the installed lab", "--no-own-tests");
        } catch (InvalidLab | ZipException e) {
            return ofCopy(
                    id, "cannot be compared with the installed lab (%s)".formatted(e.getMessage()), "--no-own-tests");
        }
    }

    private static CopyNotice ofCopy(String id, String relation, String options) {
        return new CopyNotice(Optional.of("the project's copy of %s, which %s. To run no tests from the project, add %s"
                .formatted(id, relation, options)));
    }

    void beforeRun(Terminal terminal) {
        tests.ifPresent(which -> terminal.say("using " + which));
    }

    /** Goes to standard output, so that a saved verdict has it too. */
    void besideVerdict(Terminal terminal) {
        tests.ifPresent(which -> terminal.out().println("This result comes from " + which + "."));
        terminal.out().flush();
    }

    private static boolean isPublishedFrom(Path copy, Lab lab) throws IOException {
        for (Path jar : List.of(lab.contractJar(), lab.checkstyleJar(), lab.checkstyleConfigJar())) {
            if (!hasSameContents(copy.resolve(jar.getFileName()), jar)) {
                return false;
            }
        }
        // These are never published, but the test process would load them.
        return Stream.of(lab.hiddenJar(), lab.referenceJar(), lab.versionsJar())
                        .allMatch(jar -> Files.notExists(copy.resolve(jar.getFileName())))
                && hasPublishedTests(copy, lab);
    }

    /** A project may have been published with open tests, as by {@code assay start}, or without stress tests. */
    private static boolean hasPublishedTests(Path copy, Lab lab) throws IOException {
        LabManifest manifest = LabManifest.read(copy.resolve(Lab.MANIFEST));
        boolean hasOpenTests = manifest.tests().stream().anyMatch(LabManifest.Test::isOpen);
        boolean hasStress = !manifest.guidance().stress().isEmpty();
        boolean hasClosedTests = manifest.tests().stream()
                .filter(LabManifest.Test::isOpen)
                .flatMap(test -> lab.manifest().test(test.id()).stream())
                .anyMatch(lab.manifest().guidance()::isClosed);
        StudentPackage.LabCopy expected = StudentPackage.copyOf(
                lab,
                hasClosedTests
                        ? StudentPackage.Contents.FOR_LEARNER
                        : new StudentPackage.Contents(hasOpenTests, hasStress));
        return manifest.json().equals(expected.manifest().json())
                && hasExactly(copy.resolve(lab.publicJar().getFileName()), expected.tests())
                && hasPublishedLibraries(copy.resolve(Lab.LIBRARIES), lab.librariesJar(), expected.closed());
    }

    private static boolean hasPublishedLibraries(Path copy, Path original, ClosedClasses closed) throws IOException {
        return hasSameContents(copy, original)
                || (Files.isRegularFile(copy)
                        && Files.exists(original)
                        && hasExactly(copy, closed.entriesOf(original)));
    }

    private static boolean hasSameContents(Path copy, Path original) throws IOException {
        if (!Files.isRegularFile(copy) || !Files.isRegularFile(original)) {
            return Files.notExists(copy) && Files.notExists(original);
        }
        if (Files.mismatch(copy, original) < 0) {
            return true;
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (ZipFile jar = new ZipFile(original.toFile())) {
            for (String name : names(jar)) {
                files.put(name, jar.getInputStream(jar.getEntry(name)).readAllBytes());
            }
        }
        return hasExactly(copy, files);
    }

    /** Publishing repacks a jar, and checksums can be forged, so this compares the bytes of the files inside. */
    private static boolean hasExactly(Path copy, SortedMap<String, byte[]> files) throws IOException {
        try (ZipFile jar = new ZipFile(copy.toFile())) {
            if (!names(jar).equals(List.copyOf(files.keySet()))) {
                return false;
            }
            for (String name : files.keySet()) {
                byte[] expected = files.get(name);
                if (!Arrays.equals(
                        expected, jar.getInputStream(jar.getEntry(name)).readNBytes(expected.length + 1))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static List<String> names(ZipFile jar) {
        return jar.stream()
                .filter(entry -> !entry.isDirectory() || entry.getSize() != 0)
                .map(ZipEntry::getName)
                .sorted()
                .toList();
    }
}
