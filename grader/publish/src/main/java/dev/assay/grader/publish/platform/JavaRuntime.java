package dev.assay.grader.publish.platform;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A Java for machines that have none or an old one: the modules that grading needs, compiler included, linked from a
 * JDK 25 for Linux. The metered library and the caches for starts are made from it there, as from any JDK.
 */
public final class JavaRuntime {
    /** What the grader, the compiler's process and the child load. Without its data, a locale silently acts as English. */
    private static final List<String> MODULES = List.of(
            "java.base", "java.compiler", "java.logging", "java.management", "java.xml", "jdk.compiler",
            "jdk.management", "jdk.unsupported", "jdk.zipfs", "jdk.localedata", "jdk.charsets");

    /** The assertion libraries name classes of these modules, and submissions may use {@code java.awt.Point}, HTTP and RMI. */
    private static final List<String> FOR_JUNIT_LABS = List.of(
            "java.desktop", "java.sql", "java.instrument", "java.naming", "java.net.http", "jdk.httpserver", "java.rmi");

    private final Path jdk;
    private final String processor;
    private final Map<Boolean, Bundle> linked = new HashMap<>();

    /**
     * @param jdk a JDK
     * @throws IllegalArgumentException if it is none, is not of release 25, or is for another system than Linux; says
     * so
     */
    public JavaRuntime(Path jdk) {
        this.jdk = jdk;
        Properties release = new Properties();
        try (var reader = Files.newBufferedReader(jdk.resolve("release"))) {
            release.load(reader);
        } catch (IOException e) {
            throw new IllegalArgumentException("%s is not a JDK: it has no file `release`".formatted(jdk), e);
        }
        String version = plain(release, "JAVA_VERSION");
        String system = plain(release, "OS_NAME");
        if (!version.matches("25([.+-].*)?")) {
            throw new IllegalArgumentException("%s is Java %s; a JDK 25 is needed".formatted(jdk, version));
        }
        if (plain(release, "JVM_VARIANT").equalsIgnoreCase("openj9")) {
            throw new IllegalArgumentException(
                    "%s is OpenJ9; give --jdk a JDK with HotSpot, such as Temurin".formatted(jdk));
        }
        if (!system.equals("Linux")) {
            throw new IllegalArgumentException(
                    "%s is a JDK for %s, but the platform runs Linux; publish on Linux or in a Linux container"
                            .formatted(jdk, system));
        }
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalArgumentException(
                    "the package needs a Java runtime for Linux; publish on Linux or in a Linux container");
        }
        if (!Files.isExecutable(jdk.resolve("bin/jlink"))) {
            throw new IllegalArgumentException("%s has no bin/jlink; specify a full JDK".formatted(jdk));
        }
        processor = plain(release, "OS_ARCH");
    }

    private static String plain(Properties release, String key) {
        return release.getProperty(key, "").replace("\"", "");
    }

    /** What it runs on, as the JDK calls it: x86_64, aarch64. */
    public String processor() {
        return processor;
    }

    /** Adds the runtime. It is linked once for all labs that need the same modules. */
    void addTo(Bundle bundle, String prefix, boolean isForJUnitLab) throws IOException {
        if (!linked.containsKey(isForJUnitLab)) {
            linked.put(isForJUnitLab, link(isForJUnitLab));
        }
        linked.get(isForJUnitLab).items().forEach((path, item) -> {
            if (item.isExecutable()) {
                bundle.addProgram(prefix + path, item.bytes());
            } else {
                bundle.add(prefix + path, item.bytes());
            }
        });
    }

    private Bundle link(boolean isForJUnitLab) throws IOException {
        Path scratch = Files.createTempDirectory("assay-runtime");
        try {
            Path image = scratch.resolve("jdk");
            link(image, scratch.resolve("jlink.log"), isForJUnitLab ? FOR_JUNIT_LABS : List.of());
            return new Bundle().addAll("", image, Files::isExecutable);
        } finally {
            Folders.delete(scratch);
        }
    }

    private void link(Path image, Path log, List<String> moreModules) throws IOException {
        List<String> modules = Stream.concat(MODULES.stream(), moreModules.stream()).toList();
        // The debug information stays, because the messages of exceptions name variables.
        Process jlink = new ProcessBuilder(
                        jdk.resolve("bin/jlink").toString(), "--add-modules", String.join(",", modules),
                        "--no-header-files", "--no-man-pages", "--output", image.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (jlink.waitFor() != 0) {
                String error = Files.readString(log, StandardCharsets.UTF_8).strip();
                throw new UserFacingException("%s/bin/jlink failed: %s\n%s".formatted(jdk, error, remedy(error)), null);
            }
        } catch (InterruptedException e) {
            jlink.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while linking the Java runtime", e);
        }
    }

    private static String remedy(String error) {
        if (error.contains("objcopy")) {
            return "Install the package binutils.";
        }
        return error.contains("No space left")
                ? "Free some space in the temporary folder."
                : "jlink needs a JDK with jmods or with a linkable runtime. Install your JDK's jmods package, or unpack"
                        + " Temurin 25 from https://adoptium.net and give its folder with --jdk.";
    }
}
