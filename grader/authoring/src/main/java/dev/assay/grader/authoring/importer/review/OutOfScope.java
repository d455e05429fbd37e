package dev.assay.grader.authoring.importer.review;

import dev.assay.grader.authoring.importer.assemble.ProjectLibraries;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The refusals that need only a project's sources, so that they come before any download or compilation. */
public final class OutOfScope {
    private OutOfScope() {}

    /**
     * Throws {@link InvalidLab} if the tests, or the code that they use, need Spring or generated code.
     *
     * @param skipsFailing whether it suffices that some tests need neither
     */
    public static void check(JUnitSources lab, ProjectFiles project, boolean skipsFailing) throws IOException {
        List<JavaFile> tests = new ArrayList<>(JavaFile.of(lab.publicTests().sources()));
        tests.addAll(JavaFile.of(lab.hiddenTests().sources()));
        List<JavaFile> solution = JavaFile.of(lab.reference());
        List<String> problems = problems(tests, solution, lab, project);
        if (problems.isEmpty()) {
            return;
        }
        List<JavaFile> unaffected = new ArrayList<>();
        for (JavaFile test : tests) {
            List<JavaFile> withHelpers = new ArrayList<>(JavaFile.usedBy(List.of(test), tests));
            withHelpers.add(test);
            if (test.declaresTests()
                    && problems(withHelpers, solution, lab, project).isEmpty()) {
                unaffected.add(test);
            }
        }
        if (unaffected.isEmpty()) {
            throw new InvalidLab(problems);
        }
        if (!skipsFailing) {
            problems.add(
                    "These tests do not need this: %s\nSelect them with --tests, or add --runtime standard --skip-failing."
                            .formatted(Notes.places(unaffected)));
            throw new InvalidLab(problems);
        }
    }

    private static List<String> problems(
            List<JavaFile> tests, List<JavaFile> solution, JUnitSources lab, ProjectFiles project) throws IOException {
        List<JavaFile> needed = new ArrayList<>(tests);
        needed.addAll(configured(solution, project));
        needed.addAll(JavaFile.usedBy(needed, JavaFile.without(solution, needed)));
        List<String> problems = new ArrayList<>();
        List<JavaFile> spring = needed.stream().filter(OutOfScope::startsSpring).toList();
        if (!spring.isEmpty()) {
            problems.add("Assay does not support tests that start a Spring application: " + Notes.places(spring));
        }
        List<String> annotated = JavaFile.sources(needed).stream()
                .filter(source -> KnownLimits.GENERATOR
                        .matcher(JavaLexer.replace(source.text(), _ -> " ", _ -> " "))
                        .find())
                .map(JUnitSources.Source::place)
                .toList();
        if (!annotated.isEmpty()) {
            problems.add(KnownLimits.ofProcessor(annotated));
        }
        problems.addAll(ungeneratedGrammars(needed, lab.libraries(), project));
        return problems;
    }

    private static boolean startsSpring(JavaFile file) {
        return file.names("org.springframework.boot.test")
                || (file.names("org.springframework.boot")
                        && (file.names("SpringApplication") || file.names("SpringApplicationBuilder")));
    }

    /** The files whose classes a properties or services file names, from which a course's library may load them. */
    private static List<JavaFile> configured(List<JavaFile> solution, ProjectFiles project) throws IOException {
        Set<String> words = new HashSet<>();
        for (Map.Entry<String, Path> file : project.contents().entrySet()) {
            if (file.getKey().matches(".*(\\.properties|META-INF/services/[^/]+)")) {
                words.addAll(List.of(Files.readString(file.getValue(), StandardCharsets.ISO_8859_1)
                        .split("[^\\w.]+", -1)));
            }
        }
        return solution.stream()
                .filter(file -> file.types().stream().anyMatch(words::contains))
                .toList();
    }

    private static List<String> ungeneratedGrammars(List<JavaFile> needed, List<Path> jars, ProjectFiles project)
            throws IOException {
        Set<String> inJars = new HashSet<>();
        for (Path jar : jars) {
            ProjectLibraries.classes(jar).forEach(name -> inJars.add(name.substring(name.lastIndexOf('/') + 1)));
        }
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, Path> grammar : project.contents().entrySet()) {
            List<String> missing = generatedBy(grammar.getKey(), grammar.getValue())
                    .filter(type -> needed.stream().anyMatch(file -> file.names(type)) && !inJars.contains(type))
                    .filter(type -> needed.stream()
                            .noneMatch(file -> file.names("class " + type) || file.names("interface " + type)))
                    .toList();
            if (!missing.isEmpty()) {
                problems.add(
                        "Assay runs no parser generators, and the project lacks the sources that %s generates: %s\nGenerate them with your build, and name their folder with --shared DIR. Students then cannot change the grammar."
                                .formatted(grammar.getKey(), Notes.list(missing)));
            }
        }
        return problems;
    }

    /** The simple names of the main classes that ANTLR, JavaCC, JFlex or CUP generates from a file. */
    private static Stream<String> generatedBy(String path, Path file) throws IOException {
        return switch (path.substring(Math.max(0, path.lastIndexOf('.')))) {
            case ".g", ".g4" ->
                Stream.concat(
                        declared(file, "(?:lexer|parser)\\s+grammar\\s+"),
                        declared(file, "grammar\\s+").flatMap(name -> Stream.of(name + "Lexer", name + "Parser")));
            case ".jj", ".jjt" -> declared(file, "PARSER_BEGIN\\s*\\(\\s*");
            case ".flex", ".jflex", ".lex" -> declared(file, "%class\\s+");
            case ".cup" -> declared(file, "class\\s+");
            default -> Stream.empty();
        };
    }

    private static Stream<String> declared(Path file, String keyword) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return Pattern.compile("(?m)^\\h*" + keyword + "(\\w+)")
                .matcher(text)
                .results()
                .map(found -> found.group(1));
    }
}
