package dev.assay.grader.input.junit;

import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The contents of a jar of a JUnit lab. The jars of tests include their sources, because a test may have to be compiled
 * again for a submission. The contract jar has only the sources that students are given and need not submit.
 *
 * @param classes class files by internal name, including those of a course's library that the tests use
 * @param sources texts by path below the source root
 * @param resources contents by path
 */
public record TestJar(
        SortedMap<String, byte[]> classes, SortedMap<String, String> sources, SortedMap<String, byte[]> resources) {
    /** A jar without entries. */
    public static final TestJar EMPTY = new TestJar(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /** The resource of a contract jar that lists the solution's classes which the tests name. */
    public static final String NEEDED = "needed.txt";

    /** The resource of a contract jar that has its {@link #sizeFactor}, unless that is 1. */
    public static final String SIZE_FACTOR = "size-factor.txt";

    private static final String CLASS = ".class";
    private static final String SOURCES = "ASSAY-INF/sources/";
    static final String RESOURCES = "ASSAY-INF/resources/";

    /** Copies the maps, not their values. */
    public TestJar {
        classes = Collections.unmodifiableSortedMap(new TreeMap<>(classes));
        sources = Collections.unmodifiableSortedMap(new TreeMap<>(sources));
        resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
    }

    /**
     * Reads a jar. One that does not exist is empty, like the hidden tests in a student's project.
     *
     * @throws InvalidLab if it cannot be read
     */
    public static TestJar read(Path file) {
        if (Files.notExists(file)) {
            return EMPTY;
        }
        SortedMap<String, byte[]> classes = new TreeMap<>();
        SortedMap<String, String> sources = new TreeMap<>();
        SortedMap<String, byte[]> resources = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String name = entry.getName();
                try (InputStream in = zip.getInputStream(entry)) {
                    if (name.startsWith(SOURCES)) {
                        sources.put(
                                name.substring(SOURCES.length()),
                                new String(in.readAllBytes(), StandardCharsets.UTF_8));
                    } else if (name.startsWith(RESOURCES)) {
                        resources.put(name.substring(RESOURCES.length()), in.readAllBytes());
                    } else if (name.endsWith(CLASS)) {
                        classes.put(name.substring(0, name.length() - CLASS.length()), in.readAllBytes());
                    }
                }
            }
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s: cannot be read (%s); rebuild the lab".formatted(file, e.getMessage())));
        }
        return new TestJar(classes, sources, resources);
    }

    /** The entries of the jar file, by name. */
    public SortedMap<String, byte[]> entries() {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        classes.forEach((name, bytes) -> entries.put(name + CLASS, bytes));
        sources.forEach((path, text) -> entries.put(SOURCES + path, text.getBytes(StandardCharsets.UTF_8)));
        resources.forEach((path, bytes) -> entries.put(RESOURCES + path, bytes));
        return entries;
    }

    /** The contents of both jars. Where both have an entry, this one's counts. */
    public TestJar with(TestJar other) {
        return new TestJar(
                merged(classes, other.classes), merged(sources, other.sources), merged(resources, other.resources));
    }

    private static <V> SortedMap<String, V> merged(SortedMap<String, V> first, SortedMap<String, V> second) {
        SortedMap<String, V> both = new TreeMap<>(second);
        both.putAll(first);
        return both;
    }

    /** For a contract jar, the factor by which its lab multiplies the limits on a submission's size. */
    public int sizeFactor() {
        byte[] digits = resources.get(SIZE_FACTOR);
        return digits == null ? 1 : Integer.parseInt(new String(digits, StandardCharsets.UTF_8));
    }

    /** The class file with this internal name, or null. */
    public byte[] classFile(String name) {
        return classes.get(name);
    }

    /** The sources, for the compiler. */
    public List<SourceFile> sourceFiles() {
        return sources.entrySet().stream()
                .map(source -> SourceFile.of(source.getKey(), source.getValue()))
                .toList();
    }

    /** The string literals of all classes. */
    public Stream<String> literals() {
        return classes.values().stream().mapMulti((bytes, literals) -> {
            for (PoolEntry constant : ClassFile.of().parse(bytes).constantPool()) {
                if (constant instanceof StringEntry literal) {
                    literals.accept(literal.stringValue());
                }
            }
        });
    }

    /** Identifies the sources of a test of this jar, together with those of the test code that it uses. */
    public String sourceDigest(LabManifest.Test test) {
        List<String> types = Stream.of(test.type().split("/", -1))
                .map(name -> name.replace('.', '/'))
                .toList();
        MessageDigest digest = Sha256.newDigest();
        ClassReferences.closure(types, this::classFile).keySet().stream()
                .map(this::sourceOf)
                .distinct()
                .filter(path -> sources.containsKey(path))
                .forEach(path -> Sha256.addPart(digest, sources.get(path).getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest(), 0, 8);
    }

    /** The path of the source that a class was compiled from. {@link #sources} lacks it for a library's class. */
    public String sourceOf(String className) {
        return className.substring(0, className.lastIndexOf('/') + 1)
                + ClassFile.of()
                        .parse(classes.get(className))
                        .findAttribute(Attributes.sourceFile())
                        .map(source -> source.sourceFile().stringValue())
                        .orElse("");
    }
}
