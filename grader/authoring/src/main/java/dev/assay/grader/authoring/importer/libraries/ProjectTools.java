package dev.assay.grader.authoring.importer.libraries;

import dev.assay.grader.authoring.importer.description.Coordinates;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.FileTree;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.MavenBuild;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.PinnedTools;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a project needs one of the {@link PinnedTools}, and downloads it into a scratch folder. */
public record ProjectTools(Installation program, Path scratch) {
    /** A version of JUnit 6, a range that starts with it, or a request for the latest version. */
    private static final Pattern JUNIT_6 = Pattern.compile("\\W*6\\b.*|RELEASE|LATEST|latest\\.\\w+|\\+");

    private static final Pattern JUNIT_JAR =
            Pattern.compile("junit-(?:jupiter-api|platform-console-standalone)-(\\d.*)\\.jar");

    /** Whether the project's JUnit is version 6. Empty if neither its build nor its jars give a version of 5 or 6. */
    public static Optional<Boolean> declaresJUnit6(ProjectDescription description, List<Path> jars) {
        Stream<String> declared = Stream.of(Field.DEPENDENCIES, Field.MANAGED, Field.PLATFORMS)
                .flatMap(field -> description.all(field).stream())
                .filter(one -> one.group().matches("org\\.junit(\\.jupiter|\\.vintage)?"))
                .map(Coordinates::version);
        Stream<String> ofJars = jars.stream()
                .map(jar -> JUNIT_JAR.matcher(jar.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> name.group(1));
        return Stream.concat(declared, ofJars)
                .filter(version -> !version.isEmpty())
                .findFirst()
                .map(JUNIT_6.asMatchPredicate()::test);
    }

    /**
     * Downloads a tool from Maven Central, or from the mirror in the user's settings, and returns its jars.
     *
     * @throws InvalidLab if that fails, or a jar is not the published one
     */
    public List<Path> fetch(PinnedTools tool) throws IOException {
        Path work = Files.createDirectories(scratch.resolve(tool.name()));
        String dependencies = tool.artifacts().stream()
                .map(one -> """
                        <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
                        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
                        </dependency>
                        """.formatted(one.group(), one.name(), tool.version()))
                .collect(Collectors.joining("", "<dependencies>", "</dependencies>"));
        Optional<String> error = MavenBuild.copyDependencies(program, work, dependencies);
        if (error.isPresent()) {
            throw new InvalidLab(List.of("The project needs %s %s, which could not be downloaded:\n%s"
                    .formatted(tool.artifacts().getFirst().name(), tool.version(), error.get())));
        }
        Path folder = Files.createDirectories(scratch.resolve(LabTools.FOLDER));
        List<Path> jars = new ArrayList<>();
        for (Path jar : FileTree.jars(List.of(work.resolve(JUnitSources.DEPENDENCIES)))) {
            PinnedTools.require(jar);
            jars.add(Files.move(jar, folder.resolve(jar.getFileName())));
        }
        return jars;
    }
}
