package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabPack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The assignment in {@code junit-project.txt}, imported as the lab {@code bank}.
 *
 * @param output what the import has printed
 */
record JUnitProject(Path project, Path pack, String output) {
    static final Path RESOURCES = Checkout.root().resolve("grader/system-tests/src/test/resources");

    /** The runtime that the generators and the samples of verdicts use. */
    static final String RUNTIME = System.getProperty("assay.fuzz.runtime", "deterministic");

    private static final String MAIN = "src/main/java/";

    static JUnitProject importInto(Path folder) throws Exception {
        return importInto(folder, "deterministic");
    }

    static JUnitProject importInto(Path folder, String runtime) throws Exception {
        Path project = write(folder.resolve("project"), all());
        return importInto(folder, runtime, project, "course/Console.java");
    }

    /** Imports {@code guarded-project.txt} instead, together with more files in the same format. */
    static JUnitProject importGuarded(Path folder, String runtime, String more, String... options) throws Exception {
        Path project = write(folder.resolve("project"), files(guarded() + more));
        return importInto(folder, runtime, project, "course/Beans.java", options);
    }

    static String guarded() throws IOException {
        return Files.readString(RESOURCES.resolve("guarded-project.txt"));
    }

    private static JUnitProject importInto(
            Path folder, String runtime, Path project, String librarySource, String... options) throws Exception {
        Path classes = folder.resolve("classes");
        Path library = folder.resolve("course-1.0.jar");
        String source = project.resolve(librarySource).toString();
        run("javac", "--release", "8", "-Xlint:-options", "-d", classes.toString(), source);
        run("jar", "--create", "--file", library.toString(), "-C", classes.toString(), ".");
        Stream<String> command = Stream.of(
                "new-lab",
                "bank",
                "--from",
                "project",
                "--dir",
                "pack",
                "--runtime",
                runtime,
                // One test sleeps for an hour, which needs the virtual clock.
                "--skip-failing=" + runtime.equals("standard"),
                "--hidden",
                "Grading*",
                "--lib",
                library.toString());
        Program.Result result = new Program(folder)
                .setUp(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return new JUnitProject(project, folder.resolve("pack"), result.out());
    }

    static void run(String tool, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    private static Map<String, String> all() throws IOException {
        return files(Files.readString(RESOURCES.resolve("junit-project.txt")));
    }

    /** The files in a text, each of which starts with a line of four slashes and its path. */
    static Map<String, String> files(String text) {
        Map<String, String> files = new TreeMap<>();
        List<String> sections = List.of(text.replace("\r\n", "\n").split("(?m)^//// ", -1));
        for (String section : sections.subList(1, sections.size())) {
            files.put(section.substring(0, section.indexOf('\n')), section.substring(section.indexOf('\n') + 1));
        }
        return files;
    }

    static Path write(Path folder, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return folder;
    }

    /** The files of the solution by name, after edits of the form {@code old => new}. */
    static Map<String, String> solution(List<String> edits) throws IOException {
        return solution(all(), edits);
    }

    /** The same for the files of another project. */
    static Map<String, String> solution(Map<String, String> project, List<String> edits) {
        Map<String, String> files = new TreeMap<>();
        project.forEach((path, text) -> {
            if (path.startsWith(MAIN)) {
                files.put(path.substring(MAIN.length()), text);
            }
        });
        for (String edit : edits) {
            String[] oldAndNew = edit.split(" => ?", 2);
            assertTrue(files.values().stream().anyMatch(text -> text.contains(oldAndNew[0])), edit);
            files.replaceAll((_, text) -> text.replace(oldAndNew[0], oldAndNew[1]));
        }
        return files;
    }

    Installation installation() {
        return Installation.fromSystemProperties().with(List.of(LabPack.in(pack).orElseThrow()));
    }

    Lab lab() {
        return installation().labFolders().lab("bank");
    }

    /** The method names of the tests that have not passed. */
    Set<String> failed(Scorecard card) {
        Lab lab = lab();
        return card.tests().stream()
                .filter(test -> test.status() != Scorecard.TestStatus.PASSED)
                .map(test ->
                        lab.manifest().test(test.id()).orElseThrow().method().replaceFirst(".*#", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
