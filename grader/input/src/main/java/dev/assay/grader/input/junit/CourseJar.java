package dev.assay.grader.input.junit;

import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;

/** A library of a course, as Java 25 sees it: a multi-release jar has each class in the version that Java 25 loads. */
public final class CourseJar implements AutoCloseable {
    private static final String CLASS = ".class";
    private static final int MAJOR_VERSION_OFFSET = 6;
    private static final int MAJOR_VERSION_OF_JAVA_0 = 44;

    private static final int MAX_CLASSES_OF_COURSE = 50;

    private final Path file;
    private final JarFile jar;

    /**
     * Opens a jar.
     *
     * @throws InvalidLab if the file is not a jar
     */
    public CourseJar(Path file) {
        this.file = file;
        try {
            jar = new JarFile(
                    file.toFile(),
                    false,
                    ZipFile.OPEN_READ,
                    Runtime.Version.parse(String.valueOf(JUnitSetup.MAX_RELEASE)));
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s: is not a jar (%s); replace it".formatted(file, e.getMessage())));
        }
    }

    /** The paths of its files, without those for other versions of Java. */
    public List<String> paths() {
        return jar.versionedStream()
                .filter(entry -> !entry.isDirectory() && !entry.getName().startsWith("META-INF/versions/"))
                .map(JarEntry::getName)
                .toList();
    }

    /** The internal names of its classes. */
    public List<String> classes() {
        return paths().stream()
                .filter(path -> path.endsWith(CLASS) && !path.endsWith("module-info.class"))
                .map(path -> path.substring(0, path.length() - CLASS.length()))
                .toList();
    }

    /** Whether a jar with these classes is small enough for a course's own. Students may use any part of a larger one. */
    public static boolean isSmall(Collection<String> classes) {
        return classes.stream().filter(name -> !name.contains("$")).count() <= MAX_CLASSES_OF_COURSE;
    }

    /** Whether it has the class with this internal name. */
    public boolean has(String name) {
        return jar.getEntry(name + CLASS) != null;
    }

    /** Like {@link #read}, for the class with this internal name; null if the jar lacks it. */
    public byte[] classFile(String name) {
        return has(name) ? read(name + CLASS) : null;
    }

    /**
     * The contents of one of its {@link #paths}.
     *
     * @throws InvalidLab if the entry is damaged, or is a class for a later version of Java
     */
    public byte[] read(String path) {
        byte[] bytes;
        try (InputStream in = jar.getInputStream(jar.getEntry(path))) {
            bytes = in.readAllBytes();
        } catch (IOException e) {
            throw new InvalidLab(
                    List.of("%s: %s cannot be read (%s); replace the jar".formatted(file, path, e.getMessage())));
        }
        if (path.endsWith(CLASS) && bytes.length >= MAJOR_VERSION_OFFSET + Character.BYTES) {
            int release = ByteBuffer.wrap(bytes).getChar(MAJOR_VERSION_OFFSET) - MAJOR_VERSION_OF_JAVA_0;
            if (release > JUnitSetup.MAX_RELEASE) {
                throw new InvalidLab(List.of(
                        "%1$s is compiled for Java %2$d (%3$s), but labs run on Java %4$d. Compile it with --release %4$d, or use an older version of it."
                                .formatted(file.getFileName(), release, path, JUnitSetup.MAX_RELEASE)));
            }
        }
        return bytes;
    }

    @Override
    public void close() {
        try {
            jar.close();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be closed", e);
        }
    }
}
