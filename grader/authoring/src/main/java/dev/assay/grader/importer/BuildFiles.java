package dev.assay.grader.importer;

import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.JUnitSetup;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads dependencies and the Java release from a project's build files, as data. No build is run. */
final class BuildFiles {
    private static final int MAX_DEPTH = 8;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)}|\\$(\\w+)");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?m)(\\w+) *= *['\"]?(\\d[\\w.-]*)['\"]? *$");
    private static final Pattern GRADLE_DEPENDENCY = Pattern.compile(
            "(?im)^\\s*(?:test)?(?:implementation|api|compile|runtime)(?:Only)?[ (]+"
                    + "(?:group *[:=] *)?['\"]([\\w.-]+)(?::|['\"], *name *[:=] *['\"])([\\w.-]+)(?::|['\"], *version *[:=] *['\"])([\\w.${}-]+)['\"]");
    private static final Pattern GRADLE_RELEASE =
            Pattern.compile("(?:sourceCompatibility|JavaLanguageVersion\\.of)\\D{1,30}(?:1[._])?(\\d\\d?)");

    /** A library. The version is empty if the build leaves it to a parent or a bill of materials. */
    record Coordinates(String group, String artifact, String version) {
        @Override
        public String toString() {
            return group + ":" + artifact + ":" + version;
        }
    }

    final List<Coordinates> dependencies = new ArrayList<>();

    /** Parents that are not in the project, and bills of materials. Only their versions are used. */
    final List<Coordinates> platforms = new ArrayList<>();

    /** Jars that the pom names by path. */
    final List<Path> jars = new ArrayList<>();

    private final Map<String, String> variables = new HashMap<>();

    /** Throws {@link InvalidLab} if a pom is not well-formed. */
    BuildFiles(Path project) throws IOException {
        Stream.of("basedir", "project.basedir").forEach(name -> variables.put(name, project.toString()));
        if (Files.exists(project.resolve("pom.xml"))) {
            readPoms(project.resolve("pom.xml"));
            return;
        }
        boolean isModule = Stream.of("settings.gradle", "settings.gradle.kts")
                .map(project::resolveSibling)
                .anyMatch(Files::exists);
        for (String name : List.of("gradle.properties", "build.gradle", "build.gradle.kts")) {
            for (Path file : isModule
                    ? List.of(project.resolveSibling(name), project.resolve(name))
                    : List.of(project.resolve(name))) {
                if (Files.exists(file)) {
                    readGradle(JUnitSources.text(file, name));
                }
            }
        }
    }

    /** The Java release that the build states, or 0. */
    int release() {
        return Stream.of("maven.compiler.release", "maven.compiler.source", "java.version")
                .filter(variables::containsKey)
                .map(name -> filled(variables.get(name)).replaceFirst("^1\\.", ""))
                .filter(text -> text.matches("\\d\\d?"))
                .map(text -> Math.clamp(Integer.parseInt(text), JUnitSetup.MIN_RELEASE, JUnitSetup.MAX_RELEASE))
                .findFirst()
                .filter(release -> release < JUnitSetup.MAX_RELEASE)
                .orElse(0);
    }

    boolean usesJUnit6() {
        return Stream.concat(dependencies.stream(), platforms.stream())
                .anyMatch(one ->
                        one.group().startsWith("org.junit") && one.version().startsWith("6."));
    }

    /** A script is a program, so only coordinates that are written out can be found. */
    private void readGradle(String script) {
        ASSIGNMENT.matcher(script).results().forEach(found -> variables.put(found.group(1), found.group(2)));
        GRADLE_DEPENDENCY
                .matcher(script)
                .results()
                .forEach(found ->
                        dependencies.add(new Coordinates(found.group(1), found.group(2), filled(found.group(3)))));
        GRADLE_RELEASE.matcher(script).results().forEach(found -> variables.put("java.version", found.group(1)));
        if (script.contains("org.junit:junit-bom:6.")) {
            dependencies.add(new Coordinates("org.junit.jupiter", "junit-jupiter", "6.0"));
        }
    }

    private void readPoms(Path first) throws IOException {
        List<Element> poms = new ArrayList<>(List.of(parse(first)));
        for (Path file = first;
                poms.size() < MAX_DEPTH
                        && below(poms.getLast(), "parent").findAny().isPresent(); ) {
            Element parent = below(poms.getLast(), "parent").findFirst().orElseThrow();
            Path place = file.resolveSibling(text(parent, "relativePath").replaceFirst("^$", ".."))
                    .normalize();
            file = Files.isDirectory(place) ? place.resolve("pom.xml") : place;
            if (!Files.isRegularFile(file) || !text(parse(file), "artifactId").equals(text(parent, "artifactId"))) {
                platforms.add(coordinates(parent));
                break;
            }
            poms.add(parse(file));
        }
        for (Element pom : poms) {
            for (String name : List.of("release", "source")) {
                below(pom, "build/plugins/plugin/configuration/" + name)
                        .map(setting -> setting.getTextContent().strip())
                        .filter(value -> !value.contains("maven.compiler"))
                        .forEach(value -> variables.putIfAbsent("maven.compiler." + name, value));
            }
            below(pom, "properties/*")
                    .forEach(one -> variables.putIfAbsent(
                            one.getTagName(), one.getTextContent().strip()));
        }
        List<Coordinates> managed = new ArrayList<>();
        poms.stream()
                .flatMap(pom -> below(pom, "dependencyManagement/dependencies/dependency"))
                .forEach(one -> (text(one, "scope").equals("import") ? platforms : managed).add(coordinates(one)));
        for (Element dependency : poms.stream()
                .flatMap(pom -> below(pom, "dependencies/dependency"))
                .toList()) {
            Coordinates stated = coordinates(dependency);
            if (text(dependency, "systemPath").isEmpty()) {
                dependencies.add(managed.stream()
                        .filter(one ->
                                stated.version().isEmpty() && one.toString().startsWith(stated.toString()))
                        .findFirst()
                        .orElse(stated));
            } else {
                Stream.of(first.resolveSibling(text(dependency, "systemPath")).normalize())
                        .filter(Files::isRegularFile)
                        .forEach(jars::add);
            }
        }
    }

    private Coordinates coordinates(Element element) {
        return new Coordinates(text(element, "groupId"), text(element, "artifactId"), text(element, "version"));
    }

    private String text(Element element, String name) {
        return below(element, name)
                .findFirst()
                .map(one -> filled(one.getTextContent().strip()))
                .orElse("");
    }

    private String filled(String template) {
        String text = template;
        for (int depth = 0; depth < MAX_DEPTH && text.length() < 1_000; depth++) {
            text = VARIABLE.matcher(text)
                    .replaceAll(use -> Matcher.quoteReplacement(
                            variables.getOrDefault(use.group(use.group(1) == null ? 2 : 1), use.group())));
        }
        return text;
    }

    private static Stream<Element> below(Element element, String path) {
        String[] steps = path.split("/", 2);
        return Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(node ->
                        node instanceof Element && (steps[0].equals("*") || steps[0].equals(node.getNodeName())))
                .map(Element.class::cast)
                .flatMap(child -> steps.length == 1 ? Stream.of(child) : below(child, steps[1]));
    }

    private static Element parse(Path pom) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new InputSource(new StringReader(
                            JUnitSources.text(pom, pom.toString()).strip())))
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new InvalidLab(List.of("%s is not valid XML (%s); fix or remove it".formatted(pom, e.getMessage())));
        }
    }
}
