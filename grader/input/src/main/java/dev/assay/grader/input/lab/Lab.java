package dev.assay.grader.input.lab;

import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * A built lab: its manifest, and the jars and the skeleton beside it.
 *
 * @param manifest the lab as it is graded
 * @param folder where lab.json and the jars lie
 * @param overrides what an instructor wants otherwise than lab.json states it
 * @param courseKey what the schedules of its hidden tests derive from; without one, from what everybody knows
 * @param notes the instructor's Markdown for the top of the handout; only publishing reads the file
 */
public record Lab(
        LabManifest manifest, Path folder, Optional<Overrides> overrides, Optional<CourseKey> courseKey, Optional<Path> notes) {
    /** The name of a lab's manifest. */
    public static final String MANIFEST = "lab.json";

    /** The file beside the manifest that holds the errors of a lab that did not compile. */
    public static final String BUILD_ERRORS = "build-errors.txt";

    private static final String CONTRACT = "contract.jar";
    static final String PUBLIC = "public.jar";
    static final String HIDDEN = "hidden.jar";
    private static final String REFERENCE = "reference.jar";

    /** The file name of {@link #versionsJar}. */
    public static final String VERSIONS = "versions.jar";

    /** In a lab that allows all classes, the entry of the hidden jar that lists the solution's reflection and the like. */
    public static final String SOLUTION_USES = "ASSAY-INF/solution-uses.txt";

    /** The file name of {@link #librariesJar}. */
    public static final String LIBRARIES = "libraries.jar";

    /** In a JUnit lab, the file that lists the classes of the course's own jars that students get only if they need them. */
    public static final String COURSE_CLASSES = "course-classes.txt";

    /** The file name of {@link #checkstyleJar}. */
    public static final String CHECKSTYLE = "checkstyle.jar";

    /** The file name of {@link #checkstyleConfigJar}. */
    public static final String CHECKSTYLE_CONFIG = "checkstyle-config.jar";

    /** The file name of {@link #runJar}. */
    public static final String RUN = "run.jar";

    /** The folder beside the manifest that has the {@link #skeleton}. */
    public static final String SKELETON = "skeleton";

    /** A lab as it states itself. */
    public Lab(LabManifest manifest, Path folder) {
        this(manifest, folder, Optional.empty(), Optional.empty());
    }

    /** A lab without notes. */
    public Lab(LabManifest manifest, Path folder, Optional<Overrides> overrides, Optional<CourseKey> courseKey) {
        this(manifest, folder, overrides, courseKey, Optional.empty());
    }

    /** The same lab as an instructor wants it. Notes alone change neither its manifest nor its digest. */
    public Lab with(Overrides wanted) {
        return wanted.hasOnlyNotes()
                ? new Lab(wanted.stated(), folder, Optional.empty(), courseKey, wanted.notes())
                : new Lab(wanted.manifest(), folder, Optional.of(wanted), courseKey, wanted.notes());
    }

    /** The same lab with the points of its overrides, but with the unassigned steps too. */
    public Lab withAllSteps() {
        return new Lab(overrides.map(Overrides::weighted).orElse(manifest), folder, overrides, courseKey, notes);
    }

    /** The same lab under the schedules of a course. */
    public Lab with(CourseKey key) {
        return new Lab(manifest, folder, overrides, Optional.of(key), notes);
    }

    /** What lab.json says, whatever an instructor wants otherwise. */
    public LabManifest stated() {
        return overrides.map(Overrides::stated).orElse(manifest);
    }

    /** What student code compiles against, besides the kit. */
    public Path contractJar() {
        return folder.resolve(CONTRACT);
    }

    /** In a JUnit lab, the libraries that everyone gets whole, merged. Most labs have no such file. */
    public Path librariesJar() {
        return folder.resolve(LIBRARIES);
    }

    /** In a lab with a Checkstyle rule, the course's version of Checkstyle, merged with its dependencies. */
    public Path checkstyleJar() {
        return folder.resolve(CHECKSTYLE);
    }

    /** In a lab with a Checkstyle rule, the configuration and the files that it refers to. */
    public Path checkstyleConfigJar() {
        return folder.resolve(CHECKSTYLE_CONFIG);
    }

    /** The files in {@link #checkstyleConfigJar}, by path. */
    public SortedMap<String, byte[]> checkstyleConfig() throws IOException {
        return contents(checkstyleConfigJar());
    }

    /** The tests that students have, and the test bed that all tests share. */
    public Path publicJar() {
        return folder.resolve(PUBLIC);
    }

    /** How {@code assay run} hosts a solution. Most labs have no such file, and grading never reads it. */
    public Path runJar() {
        return folder.resolve(RUN);
    }

    /** The tests that students do not have. In a student's own installation there is no such file. */
    public Path hiddenJar() {
        return folder.resolve(HIDDEN);
    }

    /**
     * The reference solution, in labs that grade a later part on the reference's earlier one. Other labs have no such
     * file, and neither has a student's installation.
     */
    public Path referenceJar() {
        return folder.resolve(REFERENCE);
    }

    /** In a lab with a bug goal, the compiled correct and buggy solutions. A student's installation has no such file. */
    public Path versionsJar() {
        return folder.resolve(VERSIONS);
    }

    /**
     * The starter code, by path below its source root, with LF line ends. Empty in a student's installation.
     *
     * @throws InvalidLab if it cannot be read
     */
    public SortedMap<String, String> skeleton() {
        SortedMap<String, String> files = new TreeMap<>();
        Path root = folder.resolve(SKELETON);
        try (Stream<Path> paths = Files.isDirectory(root) ? Files.walk(root) : Stream.empty()) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String path = root.relativize(file).toString().replace('\\', '/');
                if (path.matches("[\\p{javaJavaIdentifierPart}/]+\\.java")) {
                    files.put(path, TextFile.read(file).text().replace("\r\n", "\n"));
                }
            }
        } catch (TextFile.Refused e) {
            throw new InvalidLab(List.of(e.getMessage()));
        } catch (IOException | UncheckedIOException e) {
            throw new InvalidLab(List.of("%s cannot be read (%s); rebuild the lab".formatted(root, e)));
        }
        return files;
    }

    /** A SHA-256 over the paths and texts of the {@link #skeleton}, which {@link #digest()} does not cover. */
    public String skeletonDigest() {
        MessageDigest digest = Sha256.newDigest();
        skeleton().forEach((path, text) -> {
            Sha256.addPart(digest, path.getBytes(StandardCharsets.UTF_8));
            Sha256.addPart(digest, text.getBytes(StandardCharsets.UTF_8));
        });
        return HexFormat.of().formatHex(digest.digest());
    }

    /**
     * Whether its manifest names hidden tests that are not here, as in a student's installation: it gives no grades.
     */
    public boolean lacksHiddenTests() {
        if (!Files.exists(hiddenJar())) {
            return manifest.entries().stream().anyMatch(test -> test.isHidden() || test.isOpen());
        }
        // A pack whose folder src/hidden was removed builds an empty jar.
        try (ZipFile hidden = new ZipFile(hiddenJar().toFile()); ZipFile open = new ZipFile(publicJar().toFile())) {
            boolean isEmpty = hidden.stream().allMatch(entry -> entry.getName().equals(SOLUTION_USES));
            return isEmpty && manifest.tests().stream().anyMatch(test -> test.isHidden()
                    && open.getEntry(test.type().split("/", 2)[0].replace('.', '/') + ".class") == null);
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s: a jar of the lab cannot be read (%s); rebuild the lab".formatted(
                    folder, e.getMessage())));
        }
    }

    /** The lab as students have it at home: its public tests and no others. What it gives is no grade. */
    public Lab withPublicTests() {
        return new Lab(manifest.withPublicTests(), folder);
    }

    /** The lab with its stress tests and no others. What it gives is no grade. */
    public Lab withStressTests() {
        return new Lab(manifest.withStressTests(), folder);
    }

    /**
     * Identifies what a lab does: a SHA-256 over the manifest and over names and bytes of all that is in its jars. It
     * does not depend on how or when the jars were packed, nor on line ends of the checked-out manifest. Overrides and
     * a course key are part of it; it tells nobody what the key is.
     *
     * @return 64 hexadecimal digits
     * @throws InvalidLab if a jar cannot be read
     */
    public String digest() {
        return digest(true);
    }

    /** Like {@link #digest()}, but the same for labs that differ only in their hints, and so give the same points. */
    public String digestWithoutHints() {
        return digest(false);
    }

    private String digest(boolean withHints) {
        try {
            MessageDigest digest = Sha256.newDigest();
            Sha256.addPart(digest, MANIFEST.getBytes(StandardCharsets.UTF_8));
            byte[] json = stated().json().getBytes(StandardCharsets.UTF_8);
            Sha256.addPart(digest, withHints ? json : Hints.removeFromManifest(json));
            for (Path jar : List.of(contractJar(), publicJar(), hiddenJar(), referenceJar(), librariesJar(), versionsJar())) {
                if (Files.exists(jar)) {
                    update(digest, jar, !withHints && (jar.endsWith(PUBLIC) || jar.endsWith(HIDDEN)));
                }
            }
            if (stated().checkstyle().isPresent()) {
                update(digest, checkstyleConfigJar(), false);
                // Checksums from the jar's directory, because unpacking Checkstyle would slow down every command.
                try (ZipFile zip = new ZipFile(checkstyleJar().toFile())) {
                    zip.stream().forEach(entry ->
                            Sha256.addPart(digest, (entry.getName() + " " + entry.getCrc()).getBytes(StandardCharsets.UTF_8)));
                }
            }
            for (String choice : List.of(
                    overrides.map(wanted -> "overrides: " + wanted.words()).orElse(""),
                    courseKey.map(key -> "key: " + key.fingerprint()).orElse(""))) {
                digest.update(choice.getBytes(StandardCharsets.UTF_8));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s: a jar of the lab cannot be read (%s); rebuild the lab".formatted(
                    folder, e.getMessage())));
        }
    }

    private static void update(MessageDigest digest, Path jar, boolean removesHints) throws IOException {
        Sha256.addPart(digest, jar.getFileName().toString().getBytes(StandardCharsets.UTF_8));
        contents(jar).forEach((name, bytes) -> {
            Sha256.addPart(digest, name.getBytes(StandardCharsets.UTF_8));
            Sha256.addPart(digest, removesHints && name.endsWith(".class") ? Hints.removeFromClass(bytes) : bytes);
        });
    }

    private static SortedMap<String, byte[]> contents(Path jar) throws IOException {
        // The packing tools' own notes: they hold dates and versions of tools.
        return Jars.read(jar, name -> !name.startsWith("META-INF/"));
    }
}
