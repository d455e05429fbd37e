package dev.assay.grader.authoring.skeleton;

import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.io.XmlText;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.ProjectSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Maven dependencies with which an IDE runs the tests of a JUnit lab. */
final class TestDependencies {
    /** The groups of the libraries that tests use directly, by artifact. Maven adds what these depend on. */
    private static final Map<String, String> GROUPS = Map.of(
            "assertj-core",
            "org.assertj",
            "hamcrest",
            "org.hamcrest",
            "junit",
            "junit",
            "junit-vintage-engine",
            "org.junit.vintage",
            "jqwik-engine",
            "net.jqwik",
            "mockito-core",
            "org.mockito",
            "mockito-junit-jupiter",
            "org.mockito",
            "truth",
            "com.google.truth");

    private static final String DEPENDENCY = """
                <dependency>
                  <groupId>%s</groupId>
                  <artifactId>%s</artifactId>
                  <version>%s</version>
                  %s
                </dependency>
            """;

    private TestDependencies() {}

    /**
     * The {@code dependency} elements.
     *
     * @param bundled the libraries that come with Assay, named {@code artifact-version.jar}
     * @param course the course's own jars
     * @param courseFolder where the project finds those, with slashes
     * @param home where it finds Assay, as a path in a pom
     */
    static String xml(List<Path> bundled, List<Path> course, String courseFolder, String home) {
        StringBuilder xml = new StringBuilder();
        for (Path jar : bundled) {
            String[] artifactAndVersion = stem(jar).split("-(?=\\d)", 2);
            String group = GROUPS.get(artifactAndVersion[0]);
            if (group != null) {
                xml.append(DEPENDENCY.formatted(
                        group, artifactAndVersion[0], artifactAndVersion[1], "<scope>test</scope>"));
            } else if (jar.endsWith(TestLibraries.EFFICIENCY) || jar.endsWith(TestLibraries.CASES)) {
                String scope = "<scope>system</scope>\n      <systemPath>%s/%s/%s</systemPath>"
                        .formatted(home, Installation.TEST_LIBRARIES, jar.getFileName());
                xml.append(DEPENDENCY.formatted("dev.assay", stem(jar), "1", scope));
            }
        }
        for (Path jar : course) {
            String file = escaped(JUnitSources.libraryPath(jar));
            String scope = "<scope>system</scope>\n      <systemPath>${project.basedir}/%s/%s</systemPath>"
                    .formatted(courseFolder, file);
            xml.append(DEPENDENCY.formatted("course", stem(jar).replaceAll("[^\\w.-]", "-"), "1", scope));
        }
        return xml.toString();
    }

    /** The elements for the jars that apply a project's {@link TestSettings}. */
    static String exam(String home) {
        return Stream.of("assay-kit", "assay-simulator", "assay-exam")
                .map(name -> DEPENDENCY.formatted(
                        "dev.assay",
                        name,
                        "1",
                        "<scope>system</scope>\n      <systemPath>%s/box/%s.jar</systemPath>".formatted(home, name)))
                .collect(Collectors.joining());
    }

    /** A project's pom with the version of JUnit that this jar has. */
    static String withJUnit(String pom, Path jar) {
        return pom.replaceFirst("(junit-bom</artifactId>\\s*<version>)[^<]*", "$1" + version(jar));
    }

    /** A project's pom with this Lombok as its only processor. The dependency goes before the text {@code end}. */
    static String withLombok(String pom, Path jar, String end) {
        String processor = """
                <annotationProcessorPaths>
                            <path>
                              <groupId>org.projectlombok</groupId>
                              <artifactId>lombok</artifactId>
                              <version>%s</version>
                            </path>
                          </annotationProcessorPaths>""".formatted(version(jar));
        return pom.replace("<proc>none</proc>", processor)
                .replace(
                        end,
                        DEPENDENCY.formatted("org.projectlombok", "lombok", version(jar), "<scope>provided</scope>")
                                + end);
    }

    private static String version(Path jar) {
        return stem(jar).split("-(?=\\d)", 2)[1];
    }

    /** A project's pom with the lab's system properties, and with test libraries for all code if the lab allows that. */
    static String withSettings(String pom, ProjectSettings settings) {
        StringBuilder properties = new StringBuilder();
        settings.properties()
                .forEach((name, value) ->
                        properties.append("            <%s>%s</%1$s>\n".formatted(name, escaped(value))));
        String next = "          <trimStackTrace>";
        String all = properties.isEmpty()
                ? pom
                : pom.replace(
                        next,
                        "          <systemPropertyVariables>\n%s          </systemPropertyVariables>\n%s"
                                .formatted(properties, next));
        return settings.usesTestLibraries()
                ? all.replaceAll(" *(<scope>test</scope>|<!-- Only tests may.*)\\R", "")
                : all;
    }

    /** Escapes text for a pom, which people read too. XML allows a plain greater-than sign. */
    static String escaped(String text) {
        return XmlText.escaped(text).replace("&gt;", ">");
    }

    private static String stem(Path jar) {
        return jar.getFileName().toString().replaceFirst("\\.jar$", "");
    }
}
