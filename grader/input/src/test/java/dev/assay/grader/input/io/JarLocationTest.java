package dev.assay.grader.input.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarLocationTest {
    private static final byte[] CLASS = ClassFile.of().build(ClassDesc.of("a.b.Moved"), _ -> {});

    @TempDir
    Path folder;

    /** Defines the class as a start-up cache does: with the place at which the cache was made. */
    private static final class CachedLoader extends URLClassLoader {
        CachedLoader(Path classPath) throws Exception {
            super(new URL[] {classPath.toUri().toURL()}, null);
        }

        Class<?> definedAt(Path oldPlace) throws Exception {
            CodeSource source = new CodeSource(oldPlace.toUri().toURL(), (CodeSigner[]) null);
            return defineClass("a.b.Moved", CLASS, 0, CLASS.length, source);
        }
    }

    @Test
    void findsTheJarOnTheClassPathAfterAMove() throws Exception {
        Path jar = Files.createDirectory(folder.resolve("new place, 100 % #1")).resolve("a.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("a/b/Moved.class"));
            zip.write(CLASS);
        }
        try (CachedLoader loader = new CachedLoader(jar)) {
            assertEquals(jar, JarLocation.of(loader.definedAt(folder.resolve("old/a.jar"))));
        }
    }

    @Test
    void findsAFolderOfClasses() throws Exception {
        Files.write(Files.createDirectories(folder.resolve("a/b")).resolve("Moved.class"), CLASS);
        try (CachedLoader loader = new CachedLoader(folder)) {
            assertEquals(folder, JarLocation.of(loader.definedAt(folder.resolve("old"))));
        }
    }

    @Test
    void refusesAClassOfTheJdk() {
        assertThrows(IllegalStateException.class, () -> JarLocation.of(String.class));
    }
}
