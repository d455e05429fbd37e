package dev.assay.grader.authoring.importer.assemble;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guesses from string literals which files the tests use. Only an import without a sandbox needs this. */
public final class NamedFiles {
    /** A literal up to its end or its first placeholder. */
    private static final Pattern LITERAL = Pattern.compile("\"(?:\\.?/)?+([\\p{L}\\w][\\p{L}\\w ./()+-]*+)(?=[\"%{])");

    /** A database's file in a JDBC URL, or a script that H2 is told to run. */
    private static final Pattern DATABASE = Pattern.compile(
            "(?i)(?:\"jdbc:(?:sqlite|h2|hsqldb):(?:file:)?|RUNSCRIPT FROM ')(?:\\./)?([\\p{L}\\w][\\p{L}\\w ./-]*+)(?!:)");

    private NamedFiles() {}

    /** The resources, data files and folders that the code names. */
    public static UsedFiles in(JUnitSources lab, ProjectFiles project) {
        Set<String> open = literals(Stream.concat(lab.publicTests().sources().stream(), lab.reference().stream()));
        Set<String> hidden = literals(lab.hiddenTests().sources().stream());
        Map<String, Visibility> used = new TreeMap<>();
        Stream.concat(
                        project.resources(_ -> true).keySet().stream(),
                        project.contents().keySet().stream()
                                .filter(path -> !path.endsWith(".java") && !path.endsWith(".jar"))
                                .map(ExaminationOrder.WORKING_FILE::concat))
                .forEach(key -> {
                    String path = key.replace(ExaminationOrder.WORKING_FILE, "");
                    if (match(open, path) + match(hidden, path) > 0) {
                        used.put(key, match(hidden, path) > match(open, path) ? Visibility.HIDDEN : Visibility.PUBLIC);
                    }
                });
        return new UsedFiles(used, List.of());
    }

    private static Set<String> literals(Stream<Source> sources) {
        return sources.flatMap(source -> Stream.of(LITERAL, DATABASE)
                        .flatMap(pattern -> pattern.matcher(source.text()).results()))
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    /** How much of a path a literal names; 0 if none does. Names are also computed, as in {@code "cases/in" + i}. */
    private static int match(Set<String> literals, String path) {
        return literals.stream()
                .filter(literal -> path.endsWith("/") ? (literal + "/").startsWith(path) : names(literal, path))
                .mapToInt(literal -> path.endsWith(literal) ? path.length() : literal.length())
                .max()
                .orElse(0);
    }

    private static boolean names(String literal, String path) {
        return path.endsWith("/" + literal)
                || (path.startsWith(literal)
                        && (literal.contains("/")
                                || path.substring(literal.length()).matches("|[/.\\d].*")));
    }
}
