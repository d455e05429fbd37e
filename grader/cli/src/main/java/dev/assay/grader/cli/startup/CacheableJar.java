package dev.assay.grader.cli.startup;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * A build step that converts a library's Java 5 class files to the Java 6 format by adding stack maps. JDK 25 leaves
 * classes without stack maps out of a start-up cache, together with all classes that depend on them for verification.
 */
public final class CacheableJar {
    /** The Apache License requires a notice of changes. Published programs repeat it in their third-party notices. */
    private static final String NOTICE = "The Assay build modified this library: it added stack maps to the class files"
            + " and raised their version to Java 6.\n";

    /** A fixed time makes the jar reproducible, so rebuilding it does not invalidate a cache. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private CacheableJar() {}

    /**
     * Writes the converted jar.
     *
     * @param arguments the library's jar, which must also be on the class path, and the file to write
     * @throws IOException if one of them cannot be read or written
     */
    public static void main(String[] arguments) throws IOException {
        ClassFile format = ClassFile.of(
                ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                ClassFile.ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofResourceParsing(CacheableJar.class.getClassLoader())
                                .cached()));
        try (ZipFile library = new ZipFile(arguments[0]);
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
            for (ZipEntry entry : library.stream().toList()) {
                try (InputStream in = library.getInputStream(entry)) {
                    byte[] bytes = in.readAllBytes();
                    add(out, entry.getName(), entry.getName().endsWith(".class") ? converted(format, bytes) : bytes);
                }
            }
            add(out, "META-INF/NOTICE-assay.txt", NOTICE.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static byte[] converted(ClassFile format, byte[] bytes) {
        ClassModel model = format.parse(bytes);
        if (model.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return bytes;
        }
        ClassTransform raiseVersion = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0) : element);
        return format.transformClass(
                model, raiseVersion.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }

    private static void add(ZipOutputStream out, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(ENTRY_TIME);
        out.putNextEntry(entry);
        out.write(bytes);
    }
}
