package dev.assay.grader.authoring.importer.assemble;

import static dev.assay.grader.authoring.importer.libraries.ReplacedLibraries.version;

import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.PomRepository;
import dev.assay.grader.authoring.importer.files.FileTree;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.MavenBuild;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.XmlText;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has Maven download libraries, through a generated pom that contains nothing of the project but coordinates and repositories. */
public record MavenDependencies(
        Installation program, Path scratch, Map<String, String> repositories, List<Path> tools, Notes notes) {
    /** The artifacts that come with Assay, or that only launch tests. */
    private static final String BUNDLED =
            "junit|junit-(bom|jupiter(-api|-engine|-params)?|vintage-engine|platform-(?!suite|runner)[a-z-]+)"
                    + "|opentest4j|apiguardian-api|hamcrest(-core|-library|-all)?|assertj-core|truth|jqwik(-api|-engine)?"
                    + "|mockito-(core|inline|junit-jupiter)|byte-buddy(-agent)?|objenesis|assay-efficiency";

    /** Downloads each pom once, with the user's settings for Maven. */
    public static PomRepository poms(Installation program) {
        Map<Coordinates, PomRepository.Download> known = new HashMap<>();
        return (pom, repositories) -> {
            if (!known.containsKey(pom)) {
                Path scratch = Files.createTempDirectory("assay-pom-");
                try {
                    known.put(
                            pom,
                            new MavenDependencies(program, scratch, repositories, List.of(), new Notes())
                                    .download(pom));
                } finally {
                    Folders.delete(scratch);
                }
            }
            return known.get(pom);
        };
    }

    private PomRepository.Download download(Coordinates pom) throws IOException {
        Optional<String> error = run(List.of(pom.excluding(new Coordinates("*", "*", ""))), List.of(), List.of());
        List<Path> files = error.isPresent() ? List.of() : FileTree.files(scratch.resolve(JUnitSources.DEPENDENCIES));
        return files.isEmpty()
                ? new PomRepository.Missing(error.map(MavenDependencies::reason).orElse("Maven wrote no file"))
                : new PomRepository.Found(JUnitSources.text(files.getFirst(), pom.toString()));
    }

    /** Maven's errors on one line, without the generated project's name and the general advice. */
    private static String reason(String errors) {
        return PrintableText.line(
                errors.replaceAll("(?s)\\[ERROR]|Failed to execute goal.*?assay:imported:jar:1:?|-> \\[Help.*", "")
                        .replaceAll("\\s+", " ")
                        .strip(),
                400);
    }

    /** Whether the library comes with Assay. */
    static boolean isBundled(Coordinates library) {
        return library.artifact().matches(BUNDLED);
    }

    /** Further parts of JUnit, such as suites, work only in the version of the parts that the lab runs on. */
    private Coordinates aligned(Coordinates library) {
        return library.group().matches("org\\.junit\\.(platform|jupiter)")
                        && library.version().matches("|6\\..*")
                ? library.with(
                        version(
                                new TestLibraries(program, tools).classPath(),
                                library.group().replace("org.junit.", "junit-") + "-engine"),
                        false)
                : library;
    }

    /**
     * The jars, and whether the main code is compiled against each. A library that cannot be resolved gets a note,
     * because the project may also have it as a file.
     */
    Map<Path, Boolean> resolve(List<Coordinates> stated, List<Coordinates> managed, List<Coordinates> statedPlatforms)
            throws IOException {
        String mockito = version(program.testLibraries(), "mockito-core");
        stated.stream()
                .filter(one -> one.group().equals("org.mockito")
                        && !one.version().isEmpty()
                        && !one.version().equals(mockito))
                .findFirst()
                .ifPresent(one -> notes.addCause("The project uses Mockito %s, but Assay runs Mockito %s.%s"
                        .formatted(
                                one.version(),
                                mockito,
                                one.version().matches("[123]\\..*")
                                        ? " Replace what Mockito 4 has removed: Matchers with ArgumentMatchers, anyObject with any, and verifyZeroInteractions with verifyNoInteractions."
                                        : "")));
        List<Coordinates> wanted = new ArrayList<>(stated.stream()
                .filter(one -> !isBundled(one))
                .map(this::aligned)
                .distinct()
                .toList());
        List<Coordinates> platforms = new ArrayList<>(statedPlatforms);
        platforms.removeIf(MavenDependencies::isBundled);
        while (!wanted.isEmpty()) {
            Optional<String> error =
                    run(wanted, managed.stream().map(this::aligned).toList(), platforms);
            if (error.isEmpty()) {
                return downloaded();
            }
            List<Coordinates> named = Stream.concat(wanted.stream(), platforms.stream())
                    .filter(one -> error.get().contains(one.group() + ":" + one.artifact() + ":"))
                    .toList();
            List<Coordinates> missing = named.isEmpty() ? List.copyOf(wanted) : named;
            notes.addCause(
                    "These dependencies could not be resolved: %s. If the project needs one, add its jar with --lib.\n%s"
                            .formatted(
                                    Notes.list(missing.stream()
                                            .map(Coordinates::toString)
                                            .toList()),
                                    reason(error.get())));
            wanted.removeAll(missing);
            platforms.removeAll(missing);
        }
        return Map.of();
    }

    /**
     * The jars that the stated versions of the bundled libraries depend on, such as JSpecify for JUnit 6.
     *
     * @param present the project's other jars, whose versions win
     */
    Map<Path, Boolean> neededByBundled(
            List<Coordinates> stated, List<Coordinates> managed, List<Coordinates> platforms, List<Path> present)
            throws IOException {
        List<Coordinates> bundled = stated.stream()
                .filter(one -> isBundled(one) && !one.artifact().startsWith("assay-"))
                .toList();
        if (bundled.isEmpty()) {
            return Map.of();
        }
        var maven = new MavenDependencies(
                program, Files.createDirectory(scratch.resolve("bundled")), repositories, tools, notes);
        Optional<String> error = maven.run(bundled, managed, platforms);
        if (error.isPresent()) {
            notes.addCause(
                    "The dependencies of the project's test libraries could not be resolved.\n" + reason(error.get()));
            return Map.of();
        }
        Map<Path, Boolean> jars = maven.downloaded();
        jars.keySet()
                .removeIf(jar -> !version(present, jar.getFileName().toString().replaceFirst("-\\d.*", ""))
                        .isEmpty());
        return jars;
    }

    /** Moves the jars out of the folders of their scopes. */
    private Map<Path, Boolean> downloaded() throws IOException {
        Path folder = scratch.resolve(JUnitSources.DEPENDENCIES);
        Map<Path, Boolean> jars = new TreeMap<>();
        for (Path jar : FileTree.jars(List.of(folder))) {
            if (jar.getFileName().toString().matches("(?!(" + BUNDLED + ")-\\d).*\\.jar")) {
                jars.put(
                        Files.move(jar, folder.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING),
                        jar.getParent().endsWith("compile"));
            }
        }
        return jars;
    }

    /** Returns Maven's errors, if it fails. */
    private Optional<String> run(List<Coordinates> wanted, List<Coordinates> managed, List<Coordinates> platforms)
            throws IOException {
        return MavenBuild.copyDependencies(program, scratch, """
            <properties><mdep.useSubDirectoryPerScope>true</mdep.useSubDirectoryPerScope></properties>
            <repositories>%s</repositories>
            <dependencyManagement><dependencies>%s%s</dependencies></dependencyManagement>
            <dependencies>%s</dependencies>
            """.formatted(
                        repositories.entrySet().stream()
                                .map(one -> "<repository>%s%s</repository>"
                                        .formatted(element("id", one.getKey()), element("url", one.getValue())))
                                .collect(Collectors.joining()),
                        xml(managed, "dependency", MavenDependencies::exclusions),
                        xml(platforms, "dependency", _ -> "<type>pom</type><scope>import</scope>"),
                        xml(wanted, "dependency", MavenDependencies::details)));
    }

    private static String xml(List<Coordinates> libraries, String tag, Function<Coordinates, String> more) {
        return libraries.stream()
                .map(one -> "<%s>%s%s%s%s</%1$s>"
                        .formatted(
                                tag,
                                element("groupId", one.group()),
                                element("artifactId", one.artifact()),
                                element("version", one.version()),
                                more.apply(one)))
                .collect(Collectors.joining());
    }

    private static String details(Coordinates library) {
        return element("type", library.type())
                + element("scope", library.isForMain() ? "compile" : "test")
                + element("classifier", library.classifier())
                + exclusions(library);
    }

    private static String exclusions(Coordinates library) {
        return "<exclusions>%s</exclusions>".formatted(xml(library.exclusions(), "exclusion", _ -> ""));
    }

    private static String element(String name, String text) {
        return text.isEmpty() ? "" : "<%s>%s</%1$s>".formatted(name, XmlText.escaped(text.replaceAll("[<>$]", "_")));
    }
}
