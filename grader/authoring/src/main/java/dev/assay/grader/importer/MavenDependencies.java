package dev.assay.grader.importer;

import dev.assay.grader.importer.BuildFiles.Coordinates;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.MavenBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has Maven download libraries, through a generated pom that contains nothing of the project but coordinates and repositories. */
record MavenDependencies(Installation program, Path scratch, Map<String, String> repositories, List<String> notes) {
    /** The artifacts that come with Assay, or that only launch tests. */
    private static final String BUNDLED =
            "junit|junit-(bom|jupiter(-api|-engine|-params)?|vintage-engine|platform-(?!suite|runner)[a-z-]+)"
                    + "|opentest4j|apiguardian-api|hamcrest(-core|-library|-all)?|assertj-core|truth|jqwik(-api|-engine)?"
                    + "|mockito-(core|inline|junit-jupiter)|byte-buddy(-agent)?|objenesis|assay-efficiency";

    /** The jars. A library that cannot be resolved gets a note, because the project may also have it as a file. */
    List<Path> resolve(List<Coordinates> stated, List<Coordinates> statedPlatforms) throws IOException {
        String mockito = program.testLibraries().stream()
                .map(jar -> jar.getFileName().toString())
                .filter(name -> name.startsWith("mockito-core-"))
                .map(name -> name.replaceAll("^mockito-core-|\\.jar$", ""))
                .collect(Collectors.joining());
        stated.stream()
                .filter(one -> one.group().equals("org.mockito")
                        && !one.version().isEmpty()
                        && !one.version().equals(mockito))
                .findFirst()
                .ifPresent(one -> notes.add("The project uses Mockito %s, but Assay runs Mockito %s.%s"
                        .formatted(
                                one.version(),
                                mockito,
                                one.version().matches("[123]\\..*")
                                        ? " Replace what Mockito 4 has removed: Matchers with ArgumentMatchers, anyObject with any, and verifyZeroInteractions with verifyNoInteractions."
                                        : "")));
        List<Coordinates> wanted = new ArrayList<>(stated.stream()
                .filter(one -> !one.artifact().matches(BUNDLED))
                .distinct()
                .toList());
        List<Coordinates> platforms = new ArrayList<>(statedPlatforms);
        while (!wanted.isEmpty()) {
            Optional<String> error = run(wanted, platforms);
            if (error.isEmpty()) {
                return Stream.ofNullable(scratch.resolve(JUnitSources.DEPENDENCIES)
                                .toFile()
                                .listFiles())
                        .flatMap(Stream::of)
                        .filter(jar -> jar.getName().matches("(?!(" + BUNDLED + ")-\\d).*\\.jar"))
                        .map(File::toPath)
                        .sorted()
                        .toList();
            }
            List<Coordinates> named = Stream.concat(wanted.stream(), platforms.stream())
                    .filter(one -> error.get().contains(one.group() + ":" + one.artifact() + ":"))
                    .toList();
            List<Coordinates> missing = named.isEmpty() ? List.copyOf(wanted) : named;
            notes.add(
                    "These dependencies could not be resolved: %s. If the project needs one, add its jar with --lib.\n%s"
                            .formatted(
                                    Notes.list(missing.stream()
                                            .map(Coordinates::toString)
                                            .toList()),
                                    PrintableText.lines(
                                            error.get().lines().findFirst().orElse(""), 400)));
            wanted.removeAll(missing);
            platforms.removeAll(missing);
        }
        return List.of();
    }

    /** Returns Maven's errors, if it fails. */
    private Optional<String> run(List<Coordinates> wanted, List<Coordinates> platforms) throws IOException {
        return MavenBuild.copyDependencies(program, scratch, """
            <repositories>%s</repositories>
            <dependencyManagement><dependencies>%s</dependencies></dependencyManagement>
            <dependencies>%s</dependencies>
            """.formatted(
                        repositories.entrySet().stream()
                                .map(one -> "<repository>%s%s</repository>"
                                        .formatted(element("id", one.getKey()), element("url", one.getValue())))
                                .collect(Collectors.joining()),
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
                + element("classifier", library.classifier())
                + "<exclusions>%s</exclusions>".formatted(xml(library.exclusions(), "exclusion", _ -> ""));
    }

    private static String element(String name, String text) {
        return text.isEmpty()
                ? ""
                : "<%s>%s</%1$s>".formatted(name, text.replace("&", "&amp;").replaceAll("[<>$]", "_"));
    }
}
