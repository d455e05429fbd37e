package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.assay.grader.cli.startup.CacheableJar;
import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CacheableJarTest {
    @Test
    @DisplayName("all of picocli's classes get valid stack maps, and the jar records the change")
    void convertsPicocli(@TempDir Path folder) throws Exception {
        Path library = Path.of(CommandLine.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path result = folder.resolve("picocli.jar");

        CacheableJar.main(new String[] {library.toString(), result.toString()});

        try (ZipFile original = new ZipFile(library.toFile());
                ZipFile converted = new ZipFile(result.toFile())) {
            assertNotNull(converted.getEntry("META-INF/NOTICE-assay.txt"));
            for (String name : original.stream().map(ZipEntry::getName).toList()) {
                byte[] bytes =
                        converted.getInputStream(converted.getEntry(name)).readAllBytes();
                if (name.startsWith("picocli/") && name.endsWith(".class")) {
                    assertEquals(
                            ClassFile.JAVA_6_VERSION,
                            ClassFile.of().parse(bytes).majorVersion(),
                            name);
                    assertEquals(List.of(), ClassFile.of().verify(bytes), name);
                }
            }
        }
    }
}
