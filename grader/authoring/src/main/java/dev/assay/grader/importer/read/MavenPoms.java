package dev.assay.grader.importer.read;

import static dev.assay.grader.importer.read.Xml.below;
import static dev.assay.grader.importer.read.Xml.parse;

import dev.assay.grader.importer.description.Coordinates;
import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.Jar;
import dev.assay.grader.importer.description.ProjectDescription;
import dev.assay.grader.importer.description.Setting;
import dev.assay.grader.importer.description.SourceSets;
import dev.assay.grader.importer.description.Surefire;
import dev.assay.grader.importer.description.Unresolved;
import dev.assay.grader.importer.files.FileTree;
import dev.assay.grader.lab.InvalidLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Describes a Maven project from its pom and the pom's parents. Maven is not run. */
final class MavenPoms {
    private static final int MAX_DEPTH = 8;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)}|\\$(\\w+)");
    private static final Pattern DEFINITION = Pattern.compile("-D([^\\s=]+)(?:=(\"[^\"]*\"|\\S*))?");

    /** Surefire's settings that the import applies, and those that cannot change a result. */
    private static final String KNOWN_SETTING = "includes|excludes|groups|excludedGroups|argLine|systemProperties"
            + "|systemPropertyVariables|trimStackTrace|testFailureIgnore|useSystemClassLoader|useModulePath|skip.*|.*[rR]eport.*";

    private final ProjectDescription.Builder found;
    private final SourceSets folders;
    private final Map<String, String> variables = new HashMap<>();

    /** The path of each pom that was read, from the project. */
    private final Map<Element, String> origins = new HashMap<>();

    private MavenPoms(Path project) {
        found = new ProjectDescription.Builder(project, "pom.xml");
        folders = new SourceSets(project);
        Stream.of("basedir", "project.basedir", "pom.basedir").forEach(name -> variables.put(name, project.toString()));
    }

    /** Throws {@link InvalidLab} if a pom is not well-formed. */
    static ProjectDescription read(Path project) throws IOException {
        MavenPoms reader = new MavenPoms(project);
        reader.readPoms(project.resolve("pom.xml"));
        return reader.found.build().plus(reader.folders.describe());
    }

    private String origin(Element element) {
        return origins.get(element.getOwnerDocument().getDocumentElement());
    }

    private void readRelease() {
        for (String name : List.of("java.version", "maven.compiler.source", "maven.compiler.release")) {
            String text = filled(variables.getOrDefault(name, "")).replaceFirst("^1\\.", "");
            if (text.matches("\\d\\d?")) {
                found.from(name + " in the poms").set(Field.RELEASE, List.of(Integer.parseInt(text)));
            }
        }
    }

    private void readPoms(Path first) throws IOException {
        List<Element> poms = new ArrayList<>(List.of(parse(first)));
        origins.put(poms.getFirst(), "pom.xml");
        for (Path file = first;
                poms.size() < MAX_DEPTH
                        && below(poms.getLast(), "parent").findAny().isPresent(); ) {
            Element parent = below(poms.getLast(), "parent").findFirst().orElseThrow();
            Path place = file.resolveSibling(text(parent, "relativePath").replaceFirst("^$", ".."))
                    .normalize();
            file = Files.isDirectory(place) ? place.resolve("pom.xml") : place;
            if (!Files.isRegularFile(file) || !text(parse(file), "artifactId").equals(text(parent, "artifactId"))) {
                found.from(origin(parent)).add(Field.PLATFORMS, coordinates(parent));
                break;
            }
            poms.add(parse(file));
            origins.put(poms.getLast(), FileTree.relative(first.getParent(), file));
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
                .forEach(one -> found.from(origin(one))
                        .add(Field.REPOSITORIES, new Setting(text(one, "id"), text(one, "url"))));
        readRelease();
        readSurefire(poms);
        poms.stream()
                .filter(pom -> pom.getTextContent().contains("--enable-preview"))
                .forEach(pom -> found.from(origin(pom)).add(Field.PREVIEW, true));
        poms.stream()
                .flatMap(pom -> Stream.of("*/plugins/plugin", "profiles/profile/*/plugins/plugin")
                        .flatMap(path -> below(pom, path)))
                .filter(plugin -> text(plugin, "artifactId").equals("maven-checkstyle-plugin"))
                .forEach(plugin -> found.from(origin(plugin)).add(Field.CHECKSTYLE, true));
        readFolders(poms, first.getParent());
        Map<String, Path> siblings = new HashMap<>();
        Path top = first;
        while (Files.isRegularFile(top.getParent().resolveSibling("pom.xml")) && top.getNameCount() > 2) {
            top = top.getParent().resolveSibling("pom.xml");
        }
        findModules(top, siblings);
        List<Coordinates> managed = new ArrayList<>();
        poms.stream()
                .flatMap(pom -> below(pom, "dependencyManagement/dependencies/dependency"))
                .forEach(one -> {
                    if (text(one, "scope").equals("import")) {
                        found.from(origin(one)).add(Field.PLATFORMS, coordinates(one));
                    } else {
                        managed.add(coordinates(one));
                    }
                });
        for (Element dependency : poms.stream()
                .flatMap(pom -> below(pom, "dependencies/dependency"))
                .toList()) {
            Coordinates stated = coordinates(dependency);
            found.from(origin(dependency));
            if (!text(dependency, "systemPath").isEmpty()) {
                found.add(
                        Field.JARS,
                        new Jar(
                                first.resolveSibling(text(dependency, "systemPath"))
                                        .normalize(),
                                true));
            } else if (siblings.containsKey(stated.artifact())) {
                found.add(Unresolved.MODULES, siblings.get(stated.artifact()));
            } else {
                found.add(Field.DEPENDENCIES, stated.managedBy(managed));
                if (text(dependency, "scope").equals("runtime")) {
                    found.add(Unresolved.EXPORTED, stated.managedBy(managed));
                }
            }
        }
    }

    /** Adds the folders of a pom's modules, and of theirs, by artifact. */
    private void findModules(Path pom, Map<String, Path> modules) throws IOException {
        for (Element module : below(parse(pom), "modules/module").toList()) {
            Path folder = pom.resolveSibling(module.getTextContent().strip()).normalize();
            Path file = folder.resolve("pom.xml");
            if (Files.isRegularFile(file) && modules.putIfAbsent(text(parse(file), "artifactId"), folder) == null) {
                findModules(file, modules);
            }
        }
    }

    private void readFolders(List<Element> poms, Path project) {
        for (Element pom : poms.reversed()) {
            found.from(origin(pom));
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
                        folders.add(origin(pom), kind, stated, !stated.isEmpty());
                    });
            below(pom, "build/plugins/plugin/executions/execution")
                    .filter(execution -> text(execution, "goals/goal").matches("add(-test)?-source"))
                    .forEach(execution -> folders.add(
                            origin(pom),
                            text(execution, "goals/goal").contains("test") ? "test/java" : "main/java",
                            paths.apply(execution, "configuration/sources/source"),
                            false));
            below(pom, "build/plugins/plugin/configuration/annotationProcessorPaths/*")
                    .forEach(one -> found.add(Field.PROCESSORS, coordinates(one).toString()));
            below(pom, "profiles/profile/dependencies/dependency")
                    .forEach(one -> found.add(
                            Field.UNREAD,
                            "pom.xml: the dependency %s of a profile (edit \"dependencies\")"
                                    .formatted(coordinates(one))));
        }
    }

    /** As in Maven, a module's setting replaces its parent's, and properties are merged. */
    private void readSurefire(List<Element> poms) {
        found.from("Surefire's settings in the poms");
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
                    ignore("further executions of Surefire");
                }
            });
            below(plugin, "configuration/*").forEach(own::add);
            own.forEach(one -> settings.putIfAbsent(one.getTagName(), one));
            items(own, "systemPropertyVariables")
                    .forEach(
                            one -> define(one.getTagName(), one.getTextContent().strip()));
            items(own, "systemProperties").forEach(one -> define(text(one, "name"), text(one, "value")));
        }
        Function<String, String> value = name -> settings.containsKey(name)
                ? settings.get(name).getTextContent().strip()
                : variables.getOrDefault(name, "");
        String arguments = DEFINITION.matcher(filled(value.apply("argLine"))).replaceAll(match -> {
            define(
                    match.group(1),
                    Objects.requireNonNullElse(match.group(2), "").replace("\"", ""));
            return "";
        });
        Stream.of(arguments.split("\\s+"))
                .filter(word -> word.startsWith("-") && !word.equals("-ea"))
                .forEach(this::ignore);
        settings.keySet().stream().filter(name -> !name.matches(KNOWN_SETTING)).forEach(this::ignore);
        if (poms.stream()
                .anyMatch(pom -> surefireIn(pom, "profiles/profile/build/plugins/plugin")
                        .findAny()
                        .isPresent())) {
            ignore("Surefire's settings in profiles");
        }
        BiFunction<String, List<String>, List<String>> patterns = (name, defaults) -> {
            List<String> stated = items(List.copyOf(settings.values()), name)
                    .flatMap(one -> list(one.getTextContent()))
                    .toList();
            stated.stream().filter(one -> one.contains("#")).forEach(this::ignore);
            return stated.isEmpty()
                    ? defaults
                    : stated.stream()
                            .map(one -> name.equals("includes") ? one.replaceFirst("#.*", "") : one)
                            .filter(one -> !one.contains("#"))
                            .toList();
        };
        found.add(
                Field.SELECTION,
                new Surefire(
                        patterns.apply("includes", Surefire.DEFAULT_INCLUDES),
                        patterns.apply("excludes", Surefire.DEFAULT_EXCLUDES),
                        list(value.apply("groups")).toList(),
                        list(value.apply("excludedGroups")).toList()));
    }

    private void ignore(String setting) {
        found.add(Field.IGNORED, setting);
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
        if (!Setting.PROPERTY_NAME.matcher(name).matches() || value.contains("${")) {
            ignore("the property " + name);
        } else {
            found.add(Field.PROPERTIES, new Setting(name, value));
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

    private static Stream<Element> items(List<Element> settings, String name) {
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
}
