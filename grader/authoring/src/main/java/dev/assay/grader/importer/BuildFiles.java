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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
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

/** Reads source folders, dependencies, the Java release and the settings for tests from a project's build files, as data. No build is run. */
final class BuildFiles {
    private static final int MAX_DEPTH = 8;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)}|\\$(\\w+)");
    private static final Pattern DEFINITION = Pattern.compile("-D([^\\s=]+)(?:=(\"[^\"]*\"|\\S*))?");

    /** Properties that the JVM or JUnit read when they start, and those of Assay itself. */
    private static final String RESERVED_PROPERTY = "(java|javax|jdk|sun|user|file|line|path|os|junit|assay)\\..*";

    /** Surefire's settings that the import applies, and those that cannot change a result. */
    private static final String KNOWN_SETTING = "includes|excludes|groups|excludedGroups|argLine|systemProperties"
            + "|systemPropertyVariables|trimStackTrace|testFailureIgnore|useSystemClassLoader|useModulePath|skip.*|.*[rR]eport.*";

    /**
     * A library. The version is empty if the build leaves it to a parent or a bill of materials.
     *
     * @param type like the classifier, empty for the default
     * @param isForMain whether the main code is compiled against it, and not only the tests
     */
    record Coordinates(
            String group,
            String artifact,
            String version,
            String type,
            String classifier,
            List<Coordinates> exclusions,
            boolean isForMain) {
        Coordinates(String group, String artifact, String version) {
            this(group, artifact, version, "", "", new ArrayList<>(), false);
        }

        Coordinates with(String otherVersion, boolean forMain) {
            return new Coordinates(group, artifact, otherVersion, type, classifier, exclusions, forMain);
        }

        @Override
        public String toString() {
            return group + ":" + artifact + ":" + version;
        }
    }

    final List<Coordinates> dependencies = new ArrayList<>();

    /** Parents that are not in the project, and bills of materials. Only their versions are used. */
    final List<Coordinates> platforms = new ArrayList<>();

    /** The addresses of further Maven repositories, by id. */
    final Map<String, String> repositories = new LinkedHashMap<>();

    final SortedMap<String, String> properties = new TreeMap<>();

    /** The settings for tests that the import does not apply. */
    final Set<String> ignored = new TreeSet<>();

    Surefire surefire = Surefire.ALL;

    boolean usesCheckstyle;

    boolean usesPreview;

    /** Jars, or folders of jars, that the build names by path, and whether the main code is compiled against each. */
    final Map<Path, Boolean> jars = new LinkedHashMap<>();

    /** The versions of dependencies that state none. */
    final List<Coordinates> managed = new ArrayList<>();

    /** The folders of the build's other projects that this one depends on. */
    final Set<Path> modules = new LinkedHashSet<>();

    /** The source folders of those projects. */
    final List<Path> moduleSources = new ArrayList<>();

    /** The folders of the projects that a Gradle build includes. */
    final Set<Path> subprojects = new HashSet<>();

    final Set<String> processors = new TreeSet<>();

    /** The declarations that could not be understood, each with its file. */
    final Set<String> unread = new LinkedHashSet<>();

    /** Folders by source set and kind, such as {@code test/java}. */
    final Map<String, List<Path>> folders = new TreeMap<>();

    final Map<String, String> variables = new HashMap<>();

    /** Throws {@link InvalidLab} if a pom is not well-formed. */
    BuildFiles(Path project) throws IOException {
        this(project, new HashSet<>(Set.of(project)));
    }

    private BuildFiles(Path project, Set<Path> seen) throws IOException {
        Stream.of("basedir", "project.basedir", "pom.basedir").forEach(name -> variables.put(name, project.toString()));
        Stream.of("main/java", "main/resources", "test/java", "test/resources")
                .forEach(kind -> addFolders(kind, List.of(project.resolve("src/" + kind)), true));
        if (Files.exists(project.resolve("pom.xml"))) {
            readPoms(project.resolve("pom.xml"));
        } else {
            subprojects.addAll(new GradleBuild(project, this).projects.values());
            // An IDE's files only mirror a build that declares libraries, and may be out of date.
            if (dependencies.isEmpty()) {
                new IdeFiles(project, this).read();
            }
        }
        dependencies.replaceAll(this::withManagedVersion);
        for (Path module : modules) {
            if (Files.isDirectory(module) && seen.add(module)) {
                BuildFiles other = new BuildFiles(module, seen);
                List<Path> own = other.existing("main/java");
                moduleSources.addAll(own.isEmpty() ? List.of(module.resolve("src")) : own);
                moduleSources.add(module.resolve("src/testFixtures/java"));
                moduleSources.addAll(other.moduleSources);
                other.dependencies.stream().filter(Coordinates::isForMain).forEach(dependencies::add);
                other.jars.forEach(this::addJars);
                other.repositories.forEach(repositories::putIfAbsent);
                platforms.addAll(other.platforms);
                processors.addAll(other.processors);
                unread.addAll(other.unread);
            }
        }
    }

    void addFolders(String kind, List<Path> more, boolean replaces) {
        folders.merge(
                kind,
                more,
                (old, _) -> replaces
                        ? more
                        : Stream.concat(old.stream(), more.stream()).toList());
    }

    /** Those {@link #folders} of a kind that exist. */
    List<Path> existing(String kind) {
        return folders.get(kind).stream().filter(Files::isDirectory).distinct().toList();
    }

    void addJars(Path place, boolean isForMain) {
        if (Files.exists(place)) {
            jars.merge(place, isForMain, Boolean::logicalOr);
        } else if (place.toString().matches("(?!.*(junit|hamcrest|opentest4j|apiguardian)[^/]*$).*\\.jar")) {
            unread.add("%s, which does not exist".formatted(place));
        }
    }

    private Coordinates withManagedVersion(Coordinates stated) {
        return managed.stream()
                .filter(one -> one.toString().startsWith(stated.group() + ":" + stated.artifact() + ":")
                        && one.classifier().equals(stated.classifier()))
                .findFirst()
                .map(one -> new Coordinates(
                        stated.group(),
                        stated.artifact(),
                        stated.version().isEmpty() ? one.version() : stated.version(),
                        stated.type(),
                        stated.classifier(),
                        stated.exclusions().isEmpty() ? one.exclusions() : stated.exclusions(),
                        stated.isForMain()
                                && (one.isForMain() || !stated.version().isEmpty())))
                .orElse(stated);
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
            Stream.of("groupId", "version")
                    .forEach(name -> below(pom, name)
                            .forEach(one -> variables.putIfAbsent(
                                    "project." + name, one.getTextContent().strip())));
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
        poms.stream()
                .flatMap(pom -> below(pom, "repositories/repository"))
                .forEach(one -> repositories.putIfAbsent(text(one, "id"), text(one, "url")));
        readSurefire(poms);
        usesPreview = poms.stream().anyMatch(pom -> pom.getTextContent().contains("--enable-preview"));
        usesCheckstyle = poms.stream()
                .flatMap(pom -> Stream.of("*/plugins/plugin", "profiles/profile/*/plugins/plugin")
                        .flatMap(path -> below(pom, path)))
                .anyMatch(plugin -> text(plugin, "artifactId").equals("maven-checkstyle-plugin"));
        readFolders(poms, first.getParent());
        Map<String, Path> siblings = new HashMap<>();
        Path top = first;
        while (Files.isRegularFile(top.getParent().resolveSibling("pom.xml")) && top.getNameCount() > 2) {
            top = top.getParent().resolveSibling("pom.xml");
        }
        findModules(top, siblings);
        poms.stream()
                .flatMap(pom -> below(pom, "dependencyManagement/dependencies/dependency"))
                .forEach(one -> (text(one, "scope").equals("import") ? platforms : managed).add(coordinates(one)));
        for (Element dependency : poms.stream()
                .flatMap(pom -> below(pom, "dependencies/dependency"))
                .toList()) {
            Coordinates stated = coordinates(dependency);
            if (!text(dependency, "systemPath").isEmpty()) {
                addJars(first.resolveSibling(text(dependency, "systemPath")).normalize(), true);
            } else if (siblings.containsKey(stated.artifact())) {
                modules.add(siblings.get(stated.artifact()));
            } else {
                dependencies.add(stated);
            }
        }
    }

    /** Adds the folders of a pom's modules, and of theirs, by artifact. */
    private void findModules(Path pom, Map<String, Path> found) throws IOException {
        for (Element module : below(parse(pom), "modules/module").toList()) {
            Path folder = pom.resolveSibling(module.getTextContent().strip()).normalize();
            Path file = folder.resolve("pom.xml");
            if (Files.isRegularFile(file) && found.putIfAbsent(text(parse(file), "artifactId"), folder) == null) {
                findModules(file, found);
            }
        }
    }

    private void readFolders(List<Element> poms, Path project) {
        for (Element pom : poms.reversed()) {
            BiFunction<Element, String, List<Path>> paths = (element, path) -> below(element, path)
                    .map(one -> project.resolve(filled(one.getTextContent().strip()))
                            .normalize())
                    .toList();
            Map.of(
                            "main/java", "sourceDirectory",
                            "test/java", "testSourceDirectory",
                            "main/resources", "resources/resource/directory",
                            "test/resources", "testResources/testResource/directory")
                    .forEach((kind, path) -> {
                        List<Path> stated = paths.apply(pom, "build/" + path);
                        addFolders(kind, stated, !stated.isEmpty());
                    });
            below(pom, "build/plugins/plugin/executions/execution")
                    .filter(execution -> text(execution, "goals/goal").matches("add(-test)?-source"))
                    .forEach(execution -> addFolders(
                            text(execution, "goals/goal").contains("test") ? "test/java" : "main/java",
                            paths.apply(execution, "configuration/sources/source"),
                            false));
            below(pom, "build/plugins/plugin/configuration/annotationProcessorPaths/*")
                    .forEach(one -> processors.add(coordinates(one).toString()));
            below(pom, "profiles/profile/dependencies/dependency")
                    .forEach(one -> unread.add("pom.xml: the dependency %s of a profile".formatted(coordinates(one))));
        }
    }

    /** As in Maven, a module's setting replaces its parent's, and properties are merged. */
    private void readSurefire(List<Element> poms) {
        Map<String, Element> settings = new HashMap<>();
        for (Element plugin : poms.stream()
                .flatMap(pom -> Stream.of("build/plugins/plugin", "build/pluginManagement/plugins/plugin")
                        .flatMap(path -> surefireIn(pom, path)))
                .toList()) {
            List<Element> own = new ArrayList<>();
            below(plugin, "executions/execution").forEach(execution -> {
                if (text(execution, "id").equals("default-test")) {
                    below(execution, "configuration/*").forEach(own::add);
                } else {
                    ignored.add("further executions of Surefire");
                }
            });
            below(plugin, "configuration/*").forEach(own::add);
            own.forEach(one -> settings.putIfAbsent(one.getTagName(), one));
            below(own, "systemPropertyVariables")
                    .forEach(
                            one -> define(one.getTagName(), one.getTextContent().strip()));
            below(own, "systemProperties").forEach(one -> define(text(one, "name"), text(one, "value")));
        }
        Function<String, String> value = name -> settings.containsKey(name)
                ? settings.get(name).getTextContent().strip()
                : variables.getOrDefault(name, "");
        String arguments = DEFINITION.matcher(filled(value.apply("argLine"))).replaceAll(found -> {
            define(
                    found.group(1),
                    Objects.requireNonNullElse(found.group(2), "").replace("\"", ""));
            return "";
        });
        Stream.of(arguments.split("\\s+"))
                .filter(word -> word.startsWith("-") && !word.equals("-ea"))
                .forEach(ignored::add);
        settings.keySet().stream().filter(name -> !name.matches(KNOWN_SETTING)).forEach(ignored::add);
        if (poms.stream()
                .anyMatch(pom -> surefireIn(pom, "profiles/profile/build/plugins/plugin")
                        .findAny()
                        .isPresent())) {
            ignored.add("Surefire's settings in profiles");
        }
        BiFunction<String, List<String>, List<String>> patterns = (name, defaults) -> {
            List<String> stated = below(List.copyOf(settings.values()), name)
                    .flatMap(one -> list(one.getTextContent()))
                    .toList();
            stated.stream().filter(one -> one.contains("#")).forEach(ignored::add);
            return stated.isEmpty()
                    ? defaults
                    : stated.stream()
                            .map(one -> name.equals("includes") ? one.replaceFirst("#.*", "") : one)
                            .toList();
        };
        surefire = new Surefire(
                patterns.apply("includes", Surefire.DEFAULT_INCLUDES),
                patterns.apply("excludes", Surefire.DEFAULT_EXCLUDES),
                list(value.apply("groups")).toList(),
                list(value.apply("excludedGroups")).toList());
    }

    private Stream<Element> surefireIn(Element pom, String path) {
        return below(pom, path).filter(plugin -> text(plugin, "artifactId").equals("maven-surefire-plugin"));
    }

    /** The items between commas. Maven leaves out one whose variable is not set. */
    private Stream<String> list(String text) {
        return Stream.of(
                        text.contains("%regex[")
                                ? new String[] {text}
                                : filled(text).split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty() && !item.startsWith("${"));
    }

    /** The tests of a lab run in a folder that stands for the project's, so paths become relative. */
    private void define(String name, String template) {
        String value =
                filled(template.replace("${project.build.directory}", "target")).replace(variables.get("basedir"), ".");
        if (name.matches(RESERVED_PROPERTY) || !name.matches("[A-Za-z_][\\w.-]*") || value.contains("${")) {
            ignored.add("the property " + name);
        } else {
            properties.putIfAbsent(name, value);
        }
    }

    private Coordinates coordinates(Element element) {
        return new Coordinates(
                text(element, "groupId"),
                text(element, "artifactId"),
                text(element, "version"),
                text(element, "type"),
                text(element, "classifier"),
                below(element, "exclusions/exclusion").map(this::coordinates).toList(),
                !text(element, "scope").matches("test|runtime"));
    }

    private static Stream<Element> below(List<Element> settings, String name) {
        return settings.stream().filter(one -> one.getTagName().equals(name)).flatMap(one -> below(one, "*"));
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

    static Stream<Element> below(Element element, String path) {
        String[] steps = path.split("/", 2);
        return Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(node ->
                        node instanceof Element && (steps[0].equals("*") || steps[0].equals(node.getNodeName())))
                .map(Element.class::cast)
                .flatMap(child -> steps.length == 1 ? Stream.of(child) : below(child, steps[1]));
    }

    static Element parse(Path pom) throws IOException {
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
