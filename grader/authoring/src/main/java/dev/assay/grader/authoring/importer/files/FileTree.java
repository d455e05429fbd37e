package dev.assay.grader.authoring.importer.files;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the files in folders, and recognizes kinds of folders. */
public final class FileTree {
    public static final String MAIN = "src/main/java";
    public static final String TEST = "src/test/java";

    /** How the name of a saved description ends. Such a file never becomes part of a lab. */
    public static final String DESCRIPTION_SUFFIX = ".import.json";

    private static final Set<String> BUILD_OUTPUT = Set.of("target", "build", "out", "bin", "node_modules");

    private FileTree() {}

    public static boolean isPack(Path folder) {
        return Files.isDirectory(folder.resolve("labs")) && Files.isDirectory(folder.resolve("solutions"));
    }

    public static boolean hasBuildFile(Path folder) {
        return Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                .map(folder::resolve)
                .anyMatch(Files::exists);
    }

    public static boolean isStandard(Path folder) {
        return Files.isDirectory(folder.resolve(MAIN)) || Files.isDirectory(folder.resolve(TEST));
    }

    /** The jars among these places, and those in the folders among them. */
    public static List<Path> jars(Collection<Path> places) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (Path place : places) {
            if (Files.isRegularFile(place)) {
                jars.add(place);
            } else {
                files(place).stream()
                        .filter(file -> file.toString().endsWith(".jar"))
                        .forEach(jars::add);
            }
        }
        return jars;
    }

    public static List<Path> files(List<Path> folders) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (Path folder : folders) {
            files.addAll(files(folder));
        }
        return new ArrayList<>(files);
    }

    /** The files below a folder, sorted, without hidden ones and the output of builds. */
    public static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        if (!Files.isDirectory(folder)) {
            return files;
        }
        boolean isSourceRoot = folder.endsWith("java") || folder.endsWith("resources");
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                String name = String.valueOf(at.getFileName());
                boolean isOutput = !isSourceRoot && folder.equals(at.getParent()) && BUILD_OUTPUT.contains(name);
                return !at.equals(folder) && (name.startsWith(".") || isOutput || isPack(at))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (Files.isRegularFile(file) && !file.getFileName().toString().startsWith(".")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(null);
        return files;
    }

    public static String relative(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }
}
