package dev.assay.grader.importer.read;

import dev.assay.grader.importer.description.Coordinates;
import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.Jar;
import dev.assay.grader.importer.description.ProjectDescription;
import dev.assay.grader.importer.description.Setting;
import dev.assay.grader.importer.files.FileTree;
import dev.assay.grader.importer.read.GradleScript.Statement;
import dev.assay.grader.pack.JUnitSources;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tomlj.Toml;
import org.tomlj.TomlParseResult;

/** Reads what a Gradle build declares for one of its projects. Scripts are programs, so what they compute is reported as unread. */
final class GradleBuild {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?:\\w+ +)*([\\w.]+)(?: *: *\\w+)? *=(?!=)(.*)");
    private static final Pattern NAMED = Pattern.compile(
            "(\\w+|'\\w+'|\"\\w+\") *(?:[:=]| to )[ \\[]*('[^']*'|\"[^\"]*\"|[\\w.]+)|'[^']*'|\"[^\"]*\"");
    private static final Pattern DEPENDENCY = Pattern.compile(
            "(?i)(?:add\\()?['\"]?(\\w*?)(implementation|api|compile|runtime|annotationProcessor)(?:Only(?:Api)?)?['\"]?(?=[ (,])(.*)");
    private static final Pattern COORDINATES =
            Pattern.compile("([\\w.-]+):([\\w.-]+)(?::([^:@$]*))?(?::([\\w.-]+))?(?:@(\\w+))?");
    private static final Pattern SOURCE_FOLDER =
            Pattern.compile(".*sourceSets\\W+(\\w+)\\W+(?:(java|resources)\\W+)?(srcDirs?|setSrcDirs)\\b( *=)?(.*)");
    private static final Pattern RELEASE = Pattern.compile(
            ".*(?:sourceCompatibility|JavaLanguageVersion\\.of|options\\.release)\\D{1,50}(?:1[._])?(\\d\\d?).*");
    private static final Pattern TEST_SETTING = Pattern.compile(
            "\\b(systemPropert(y|ies)|jvmArgs|environment|workingDir|(in|ex)clude(Tags|Categories|TestsMatching))\\b");
    private static final String PROJECT = "project *\\( *(?:path *[:=] *)?['\"]([^'\"]*)['\"][^)]*\\)";

    /** The folders of the build's projects, by their paths without the leading colon. The root's path is empty. */
    private final Map<String, Path> projects = new HashMap<>();

    private final Path project;
    private final Path root;
    private final ProjectDescription.Builder build;
    private final SourceSets folders;
    private final List<Coordinates> managed = new ArrayList<>();
    private final Map<String, List<String>> variables = new HashMap<>();
    private final Set<Path> seen = new HashSet<>();

    static ProjectDescription read(Path project) throws IOException {
        GradleBuild reader = new GradleBuild(project);
        reader.build.update(Field.DEPENDENCIES, one -> one.managedBy(reader.managed));
        return reader.build.build().plus(reader.folders.describe());
    }

    /** The folders of all projects of the build that a folder belongs to. */
    static Set<Path> projects(Path folder) throws IOException {
        return Set.copyOf(new GradleBuild(folder).projects.values());
    }

    private GradleBuild(Path project) throws IOException {
        this.project = project;
        build = new ProjectDescription.Builder(project, "the Gradle build");
        folders = new SourceSets(project);
        root = Stream.iterate(project, Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(script(folder, "settings")))
                .findFirst()
                .orElse(project);
        projects.put("", root);
        Stream.of("rootDir", "settingsDir", "rootProject.projectDir")
                .forEach(name -> variables.put(name, List.of(root.toString())));
        Stream.of("projectDir", "project.projectDir").forEach(name -> variables.put(name, List.of(project.toString())));
        for (Path folder : List.of(root, project)) {
            Properties properties = new Properties();
            properties.load(
                    new StringReader(text(folder.resolve("gradle.properties")).replace("\\u", "u")));
            properties.forEach((name, value) -> variables.put(
                    GradleScript.key(name.toString()), List.of(value.toString().strip())));
        }
        catalog("libs", root.resolve("gradle/libs.versions.toml"));
        read(script(root, "settings"), true);
        // A script may compute the list of its projects, so a direct subfolder counts as one.
        if (projects.containsValue(project)
                || root.equals(project.getParent())
                || Files.exists(script(project, "build"))) {
            for (Path folder = root; !folder.equals(project); ) {
                read(script(folder, "build"), false);
                folder = folder.resolve(project.getName(folder.getNameCount()));
            }
            read(script(project, "build"), true);
        }
    }

    private static Path script(Path folder, String name) {
        Path kotlin = folder.resolve(name + ".gradle.kts");
        return Files.exists(kotlin) ? kotlin : folder.resolve(name + ".gradle");
    }

    private static String text(Path file) throws IOException {
        return Files.isRegularFile(file) ? JUnitSources.text(file, file.toString()) : "";
    }

    private void catalog(String name, Path file) throws IOException {
        TomlParseResult catalog = Toml.parse(text(file));
        catalog.errors().stream().limit(1).forEach(error -> unread(file, error.toString()));
        variables.putAll(VersionCatalog.variables(name, catalog));
    }

    /** Of a parent's script, only the variables and the blocks for subprojects apply. */
    private void read(Path file, boolean isOwn) throws IOException {
        if (!seen.add(file)) {
            return;
        }
        for (Statement statement : GradleScript.statements(text(file))) {
            boolean applies = isOwn;
            for (String head : statement.blocks()) {
                if (head.matches(PROJECT)) {
                    applies = project.equals(folderOf(head));
                } else if (head.matches("allprojects|subprojects|configure *\\(.*")) {
                    applies = !isOwn || head.equals("allprojects");
                }
            }
            Matcher assignment = ASSIGNMENT.matcher(statement.text());
            if (assignment.matches() && (applies || !statement.isIn(PROJECT))) {
                String name = GradleScript.key(assignment.group(1));
                variables.put(name, values(assignment.group(2)));
                named(assignment.group(2))
                        .forEach((key, value) -> variables.put(GradleScript.key(name + "." + key), List.of(value)));
            }
            if (!applies && statement.text().matches("apply\\W+from\\b.*")) {
                script(file, statement.text(), false);
            } else if (applies && !statement.isIn("buildscript|pluginManagement|publishing|configurations.*")) {
                if (file.getFileName().toString().startsWith("settings.")) {
                    setting(file, statement);
                }
                statement(file, statement);
            }
        }
    }

    private void setting(Path file, Statement statement) throws IOException {
        String text = statement.text();
        List<String> values = values(text.replaceFirst("^(" + PROJECT + "\\.projectDir|\\w+)", ""));
        if (values.isEmpty()) {
            return;
        }
        if (text.matches("include(Flat)?\\b.*")) {
            for (String value : values) {
                String path = value.replaceFirst("^:", "");
                Path parent = text.startsWith("includeFlat") ? root.resolve("..") : root;
                resolve(file, text, parent, List.of(path.replace(':', '/')))
                        .forEach(folder -> projects.put(path, folder));
            }
        } else if (text.matches(PROJECT + "\\.projectDir.*")) {
            resolve(file, text, root, List.of(values.getLast())).forEach(folder -> projects.put(pathIn(text), folder));
        } else if (text.matches("from\\b.*\\.toml.*") && statement.isIn("versionCatalogs")) {
            catalog(statement.blocks().getLast().replaceAll(".*?(\\w+)\\W*$", "$1"), root.resolve(values.getLast()));
        }
    }

    private void statement(Path file, Statement statement) throws IOException {
        String text = statement.text();
        String origin = FileTree.relative(project, file);
        build.from(origin);
        String whole = String.join(".", statement.blocks()) + "." + text;
        if (text.contains("--enable-preview")) {
            build.add(Field.PREVIEW, true);
        }
        Matcher dependency = DEPENDENCY.matcher(text);
        Matcher folder = SOURCE_FOLDER.matcher(
                whole.replaceAll("\\b(named|getByName|create|register|configure|val|by (getting|creating))\\b", ""));
        Matcher release = RELEASE.matcher(text + " " + String.join("", values(text)));
        List<String> arguments = values(text.replaceFirst("^[\\w.]+", ""));
        if (dependency.matches() && !dependency.group(3).strip().startsWith("=")) {
            dependency(file, statement, dependency);
        } else if (statement.isIn(DEPENDENCY.pattern())) {
            refine(text, arguments);
        } else if (folder.matches()) {
            Path base = folder.group(5).contains("rootProject.file") ? root : project;
            folders.add(
                    origin,
                    folder.group(1) + "/" + Objects.requireNonNullElse(folder.group(2), "java"),
                    resolve(file, text, base, values(folder.group(5))),
                    folder.group(4) != null || folder.group(3).equals("setSrcDirs"));
        } else if (release.matches()) {
            build.add(Field.RELEASE, Integer.parseInt(release.group(1)));
        } else if (text.matches("apply\\W+from\\b.*")) {
            script(file, text, true);
        } else if (text.matches("(mavenBom|dependency)\\b.*")) {
            Consumer<Coordinates> list =
                    text.startsWith("mavenBom") ? bom -> build.add(Field.PLATFORMS, bom) : managed::add;
            arguments.forEach(one -> library(file, text, one, list, true));
        } else if (whole.matches(".*repositories.*\\bmaven\\W+(url|setUrl|['\"]|uri).*") && !arguments.isEmpty()) {
            build.add(
                    Field.REPOSITORIES,
                    new Setting(
                            "gradle-" + build.build().all(Field.REPOSITORIES).size(), arguments.getLast()));
        } else if (statement.isIn("plugins") || text.matches("apply\\W+plugin\\b.*")) {
            plugin(
                    arguments.isEmpty()
                            ? List.of(text.replace("`", ""))
                            : values(text.replaceFirst("^\\w+", "").replace(" version", ",")));
        } else if (text.equals("javafx")
                || (statement.isIn("dependencies") && !text.matches("constraints|imports|(def|val|var) .*|.*=.*"))) {
            unread(file, text);
        } else {
            TEST_SETTING.matcher(text).results().forEach(found -> build.add(Field.IGNORED, found.group()));
            if (text.matches("(ex|in)clude\\b.*['\"].*[*/].*")) {
                build.add(Field.IGNORED, text);
            }
            if (text.equals("checkstyle")) {
                build.add(Field.CHECKSTYLE, true);
            }
        }
    }

    private void script(Path file, String text, boolean isOwn) throws IOException {
        Path base = isOwn && !text.contains("rootProject.file") ? project : root;
        for (Path other : resolve(file, text, base, values(text.substring("apply".length())))) {
            read(other, isOwn);
        }
    }

    /** The plugin's id, and perhaps its version. The build's own convention plugins are scripts too. */
    private void plugin(List<String> words) throws IOException {
        String id = words.getFirst();
        if (id.equals("checkstyle")) {
            build.add(Field.CHECKSTYLE, true);
        }
        if (id.equals("org.springframework.boot") && words.size() > 1) {
            build.add(Field.PLATFORMS, new Coordinates(id, "spring-boot-dependencies", words.get(1)));
        }
        for (String folder : List.of("buildSrc", "build-logic")) {
            for (String language : id.matches("[\\w.-]+") ? List.of("groovy", "kotlin") : List.<String>of()) {
                read(script(root.resolve(folder + "/src/main/" + language), id), true);
            }
        }
    }

    private void dependency(Path file, Statement statement, Matcher found) {
        String text = statement.text();
        String arguments = found.group(3);
        boolean isMain = found.group(1).isEmpty() && !found.group(2).equals("runtime");
        Map<String, String> named = named(arguments);
        Consumer<Coordinates> list = statement.isIn("constraints")
                ? managed::add
                : arguments.matches(".*[pP]latform *\\(.*")
                        ? bom -> build.add(Field.PLATFORMS, bom)
                        : library -> build.add(Field.DEPENDENCIES, library);
        if (found.group(2).equalsIgnoreCase("annotationProcessor")) {
            build.addAll(Field.PROCESSORS, values(arguments));
        } else if (arguments.matches(".*\\b(" + PROJECT + "|projects\\.|rootProject\\W*$).*")) {
            build.add(Field.MODULES, folderOf(arguments));
        } else if (arguments.matches(".*\\b(files|fileTree)\\b.*")) {
            List<String> paths = named.containsKey("dir") ? List.of(named.get("dir")) : values(arguments);
            Path base = arguments.contains("rootProject.file") ? root : project;
            resolve(
                            file,
                            text,
                            base,
                            paths.stream().filter(path -> !path.contains("*")).toList())
                    .forEach(place -> build.add(Field.JARS, new Jar(place, isMain)));
        } else if (named.containsKey("name")) {
            String all = Stream.of("group", "name", "version", "classifier")
                    .map(key -> named.getOrDefault(key, "") + ":")
                    .reduce("", String::concat);
            library(file, text, all.replaceFirst(":+$", ""), list, isMain);
        } else {
            List<String> values = values(arguments);
            boolean isSplit = values.size() > 1 && values.stream().noneMatch(value -> value.matches(".*[:$].*"));
            (isSplit || values.isEmpty() ? List.of(String.join(":", values)) : values)
                    .forEach(one -> library(file, text, one, list, isMain));
        }
    }

    private void library(Path file, String statement, String notation, Consumer<Coordinates> list, boolean isMain) {
        Matcher parts = COORDINATES.matcher(notation);
        if (!parts.matches()) {
            unread(file, statement);
            return;
        }
        List<String> rest = Stream.of(3, 5, 4)
                .map(group -> Objects.requireNonNullElse(parts.group(group), ""))
                .toList();
        String version = rest.getFirst()
                .replaceFirst("^(\\+|latest\\.\\w+)$", "RELEASE")
                .replaceFirst("(.*?)\\.?\\+$", "[$1,$1.99999)");
        list.accept(new Coordinates(
                parts.group(1), parts.group(2), version, rest.get(1), rest.get(2), new ArrayList<>(), isMain));
    }

    /** Applies a statement in the block of a dependency to it. */
    private void refine(String text, List<String> arguments) {
        if (build.build().all(Field.DEPENDENCIES).isEmpty() || arguments.isEmpty()) {
            return;
        }
        Coordinates last = build.build().all(Field.DEPENDENCIES).getLast();
        if (text.matches("exclude\\b.*")) {
            Map<String, String> named = named(text);
            build.update(
                    Field.DEPENDENCIES,
                    one -> !one.equals(last)
                            ? one
                            : last.excluding(new Coordinates(
                                    named.getOrDefault("group", "*"), named.getOrDefault("module", "*"), "")));
        } else if (text.matches("(strictly|require|prefer)\\b.*")) {
            build.update(
                    Field.DEPENDENCIES,
                    one -> !one.equals(last) ? one : last.with(arguments.getFirst(), last.isForMain()));
        }
    }

    /** The folder of the project in {@code project(":a:b")}, {@code projects.a.b} or {@code rootProject}. */
    private Path folderOf(String text) {
        String path = pathIn(text);
        return projects.keySet().stream()
                .filter(known -> known.replaceAll("[\\W_]", "").equalsIgnoreCase(path.replaceAll("[\\W_]", "")))
                .findFirst()
                .map(projects::get)
                .orElseGet(() -> root.resolve(path.replace(':', '/')));
    }

    private static String pathIn(String text) {
        Matcher found = Pattern.compile(PROJECT + "|projects\\.([\\w.]+)").matcher(text);
        return found.find() ? found.group(found.group(1) == null ? 2 : 1).replaceFirst("^:", "") : "";
    }

    private List<Path> resolve(Path file, String statement, Path base, List<String> paths) {
        List<String> known = paths.stream()
                .filter(path -> !path.matches(".*([$*?<>|]|://).*"))
                .toList();
        if (known.size() < paths.size()) {
            unread(file, statement);
        }
        return known.stream()
                .map(path -> base.resolve(path.replace('\\', '/')).normalize())
                .toList();
    }

    private Map<String, String> named(String arguments) {
        Map<String, String> named = new HashMap<>();
        NAMED.matcher(arguments)
                .results()
                .filter(found -> found.group(1) != null)
                .forEach(found ->
                        named.put(found.group(1).replaceAll("\\W", ""), String.join(",", values(found.group(2)))));
        return named;
    }

    private List<String> values(String expression) {
        return GradleScript.values(expression, variables);
    }

    private void unread(Path file, String what) {
        build.add(Field.UNREAD, root.relativize(file) + ": " + what);
    }
}
