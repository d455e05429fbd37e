package dev.assay.grader.input.junit;

import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A JUnit lab's own copies of {@link PinnedTools}. They travel with its libraries, and the name of their folder tells them
 * apart. A library that a project declares is never a tool, whatever its name.
 */
public final class LabTools {
    /** The folder of the tools, both in a built lab and among a pack's libraries. */
    public static final String FOLDER = "assay-tools";

    /** The resource of the contract jar that has the digest and the name of each file. Only labs with tools have it. */
    public static final String LIST = "tools.txt";

    /** The instructor's settings for Lombok, beside its jar. */
    public static final String LOMBOK_CONFIG = "lombok.config";

    private static final Pattern JUNIT_PART = Pattern.compile("junit-(jupiter|platform|vintage)-.*");

    private LabTools() {}

    /** Whether a jar among a lab's libraries is a tool. */
    public static boolean isTool(Path jar) {
        return jar.getParent() != null && jar.getParent().endsWith(FOLDER);
    }

    /** Whether a jar is a part of a lab's own JUnit. */
    public static boolean isJUnit(Path jar) {
        return isTool(jar) && JUNIT_PART.matcher(jar.getFileName().toString()).matches();
    }

    /** Whether a jar is a lab's Lombok. */
    public static boolean isLombok(Path jar) {
        return isTool(jar) && jar.getFileName().toString().startsWith("lombok-");
    }

    /** Those of Assay's own jars that remain in a lab with these libraries. Its own JUnit replaces JUnit 5. */
    public static List<Path> notReplaced(List<Path> bundled, List<Path> libraries) {
        if (libraries.stream().noneMatch(LabTools::isJUnit)) {
            return bundled;
        }
        return bundled.stream().filter(jar -> !isReplaceable(jar)).toList();
    }

    /** Whether one of Assay's own jars is missing from the packages of labs that have their own JUnit. */
    public static boolean isReplaceable(Path bundled) {
        return JUNIT_PART.matcher(bundled.getFileName().toString()).matches();
    }

    /** The tools among some libraries and their settings, by file name. */
    public static SortedMap<String, Path> files(List<Path> libraries) {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Path jar : libraries) {
            if (isTool(jar)) {
                files.put(jar.getFileName().toString(), jar);
            }
            if (isLombok(jar)) {
                files.put(LOMBOK_CONFIG, jar.resolveSibling(LOMBOK_CONFIG));
            }
        }
        return files;
    }

    /** The text of the {@link #LIST} for a lab with these libraries; empty if it has no tools. */
    public static String list(List<Path> libraries) throws IOException {
        StringBuilder list = new StringBuilder();
        for (Map.Entry<String, Path> file : files(libraries).entrySet()) {
            list.append("%s %s\n".formatted(Sha256.hex(Files.readAllBytes(file.getValue())), file.getKey()));
        }
        return list.toString();
    }

    /**
     * The jars of a built lab's tools. Most labs have none.
     *
     * @throws InvalidLab if one is missing
     */
    public static List<Path> of(Lab lab) {
        if (!lab.manifest().has(Capability.LINKED_TESTS) || Files.notExists(lab.contractJar())) {
            return List.of();
        }
        List<Path> jars = new ArrayList<>();
        try {
            String entry = TestJar.RESOURCES + LIST;
            byte[] list = Jars.read(lab.contractJar(), entry::equals).getOrDefault(entry, new byte[0]);
            for (String line : new String(list, StandardCharsets.UTF_8).lines().toList()) {
                Path file = lab.folder().resolve(FOLDER).resolve(line.substring(line.indexOf(' ') + 1));
                if (Files.notExists(file)) {
                    throw new InvalidLab(List.of(file + " is missing; rebuild the lab, or get a new copy of it"));
                }
                if (!file.endsWith(LOMBOK_CONFIG)) {
                    jars.add(file);
                }
            }
        } catch (IOException e) {
            throw new InvalidLab(List.of("%s cannot be read (%s); rebuild the lab".formatted(lab.contractJar(), e)));
        }
        return List.copyOf(jars);
    }

    /** The jars of a built lab's own JUnit; none if it runs on JUnit 5. */
    public static List<Path> junitOf(Lab lab) {
        return of(lab).stream().filter(LabTools::isJUnit).toList();
    }
}
