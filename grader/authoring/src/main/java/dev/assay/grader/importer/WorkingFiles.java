package dev.assay.grader.importer;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.pack.JUnitBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the files of a project that its code opens by path, from the string literals in that code. */
final class WorkingFiles {
    /** A literal up to its end or its first placeholder. */
    private static final Pattern LITERAL = Pattern.compile("\"(?:\\.?/)?+([\\p{L}\\w][\\p{L}\\w ./()+-]*+)(?=[\"%{])");

    private WorkingFiles() {}

    /**
     * The files as resources. A folder that the code writes in gets an empty file, so that it exists.
     *
     * @param paths all data files, from the project's root
     * @param maxBytes how much room there is; the largest files are left out beyond that, with a note
     */
    static SortedMap<String, byte[]> namedBy(
            List<JavaFile> code, Path root, List<String> paths, long maxBytes, List<String> notes) throws IOException {
        Set<String> literals = code.stream()
                .flatMap(file -> LITERAL.matcher(file.source().text()).results())
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
        SortedMap<String, byte[]> files = new TreeMap<>();
        List<String> tooLarge = new ArrayList<>();
        long room = maxBytes;
        for (String path : paths.stream()
                .filter(one -> literals.stream().anyMatch(literal -> names(literal, one)))
                .sorted(Comparator.comparingLong(
                        one -> root.resolve(one).toFile().length()))
                .toList()) {
            room -= Files.size(root.resolve(path));
            if (room < 0) {
                tooLarge.add(path);
            } else {
                files.put(ExaminationOrder.WORKING_FILE + path, Files.readAllBytes(root.resolve(path)));
            }
        }
        if (!tooLarge.isEmpty()) {
            notes.add("Left out, because a lab's files may take only %d MB: %s"
                    .formatted(JUnitBuild.MAX_RESOURCE_BYTES >> 20, Notes.list(tooLarge)));
        }
        for (String literal : new TreeSet<>(literals).reversed()) {
            String folder = literal.substring(0, literal.lastIndexOf('/') + 1);
            boolean exists = !folder.isEmpty()
                    && !folder.contains("..")
                    && (folder.matches("(target|build)/") || new File(root.toFile(), folder).isDirectory());
            if (exists
                    && files.keySet().stream()
                            .noneMatch(path -> path.startsWith(ExaminationOrder.WORKING_FILE + folder))) {
                files.put(ExaminationOrder.WORKING_FILE + folder + ".keep", new byte[0]);
            }
        }
        return files;
    }

    private static boolean names(String literal, String path) {
        return path.endsWith("/" + literal)
                || (path.startsWith(literal)
                        && (literal.contains("/")
                                || path.substring(literal.length()).matches("|[/.\\d].*")));
    }
}
