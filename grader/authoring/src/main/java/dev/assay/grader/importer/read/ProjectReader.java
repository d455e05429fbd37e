package dev.assay.grader.importer.read;

import dev.assay.grader.importer.description.Coordinates;
import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.Jar;
import dev.assay.grader.importer.description.PomRepository;
import dev.assay.grader.importer.description.ProjectDescription;
import dev.assay.grader.importer.description.Unresolved;
import dev.assay.grader.importer.files.FileTree;
import dev.assay.grader.importer.gradle.GradleBuild;
import dev.assay.grader.importer.gradle.GradleVersions;
import dev.assay.grader.lab.InvalidLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Combines what the readers say about a project and its modules into one description. No build is run. */
public final class ProjectReader {
    /** What a project gets from the modules that it depends on. */
    private static final Set<Field<?>> INHERITED = Set.of(
            Field.SHARED,
            Field.DEPENDENCIES,
            Field.JARS,
            Field.EXCLUDED_JARS,
            Unresolved.EXPORTED,
            Unresolved.EXPORTED_RESOURCES,
            Unresolved.MIN_VERSIONS,
            Field.RESOURCE_RULES,
            Field.REPOSITORIES,
            Field.PLATFORMS,
            Field.PROCESSORS,
            Field.UNREAD);

    private ProjectReader() {}

    /**
     * Describes the project that the options name. If they name a saved description, they add to it, and no build file is read.
     *
     * @throws InvalidLab if the folder contains several projects, or a pom or the description is invalid
     */
    public static ProjectDescription read(ImportOptions options, PomRepository poms) throws IOException {
        if (Files.isRegularFile(options.project())) {
            ProjectDescription saved = DescriptionFile.read(options.project());
            saved = saved.overriddenBy(options.describe(saved.root()));
            return options.cases().isPresent() ? saved.plus(CaseFolder.read(saved.root(), options)) : saved;
        }
        Path root = ProjectRoot.in(options.project());
        ProjectDescription stated = options.describe(root).plus(CaseFolder.read(root, options));
        return PlainFolder.complete(new ProjectDescription(options.project(), root, List.of())
                .plus(PlainFolder.read(root))
                .plus(build(root, poms))
                .overriddenBy(stated));
    }

    /** What the build files declare, without downloading any. */
    static ProjectDescription build(Path root) throws IOException {
        return build(root, PomRepository.NONE);
    }

    static ProjectDescription build(Path root, PomRepository poms) throws IOException {
        ProjectDescription all = withModules(root, new HashSet<>(Set.of(root)), poms);
        all = Files.exists(root.resolve("pom.xml")) ? MavenPoms.manageIndirect(all, poms) : GradleVersions.resolve(all);
        var found = new ProjectDescription.Builder(root, "the build");
        all.all(Field.JARS).stream()
                .map(Jar::path)
                .filter(path -> !Files.exists(path)
                        && path.toString()
                                .matches(
                                        "(?!.*(junit|hamcrest|opentest4j|apiguardian|assay-efficiency)[^/]*$).*\\.jar"))
                .forEach(path -> found.add(Field.UNREAD, "%s, which does not exist (edit \"jars\")".formatted(path)));
        if (all.all(Field.MAIN_SOURCES).isEmpty()) {
            found.from("a module, because the project has only tests")
                    .addAll(Field.MAIN_SOURCES, all.all(Field.SHARED));
        }
        // The project's own resources come later, and so override those of its modules.
        var inherited = new ProjectDescription.Builder(root, "a module");
        for (var folder : all.entries(Unresolved.EXPORTED_RESOURCES).reversed()) {
            if (!all.all(Field.RESOURCES).contains(folder.value())) {
                inherited.from(folder.origin()).add(Field.RESOURCES, folder.value());
            }
        }
        return inherited
                .build()
                .plus(all)
                .filter(entry -> !Unresolved.ALL.contains(entry.field()))
                .filter(entry -> !(entry.value() instanceof Jar jar) || Files.exists(jar.path()))
                .plus(found.build());
    }

    private static ProjectDescription withModules(Path project, Set<Path> seen, PomRepository poms) throws IOException {
        ProjectDescription own = declared(project, seen, poms);
        ProjectDescription all = own.filter(entry -> !entry.field().equals(Unresolved.MODULES));
        for (Path module : own.all(Unresolved.MODULES)) {
            if (Files.isDirectory(module) && seen.add(module)) {
                all = all.plus(
                        exported(withModules(module, seen, poms), "module " + FileTree.relative(project, module)));
            }
        }
        return all;
    }

    private static ProjectDescription declared(Path project, Set<Path> seen, PomRepository poms) throws IOException {
        if (Files.exists(project.resolve("pom.xml"))) {
            return MavenPoms.read(project, seen, poms);
        }
        ProjectDescription gradle = GradleBuild.read(project);
        // An IDE's files only mirror a build that declares libraries, and may be out of date.
        return gradle.all(Field.DEPENDENCIES).isEmpty() ? gradle.plus(IdeFiles.read(project)) : gradle;
    }

    private static ProjectDescription exported(ProjectDescription module, String origin) {
        var found = new ProjectDescription.Builder(module.root(), origin);
        found.addAll(Field.DEPENDENCIES, module.all(Unresolved.EXPORTED));
        List<Path> main = module.all(Field.MAIN_SOURCES);
        found.addAll(Field.SHARED, main.isEmpty() ? PlainFolder.existing(module.root(), List.of("src")) : main);
        found.addAll(Field.SHARED, PlainFolder.existing(module.root(), List.of("src/testFixtures/java")));
        module.entries().stream()
                .filter(entry -> INHERITED.contains(entry.field()))
                .filter(entry -> !entry.field().equals(Field.DEPENDENCIES) || ((Coordinates) entry.value()).isForMain())
                .forEach(entry -> copy(entry, found.from(origin + ", " + entry.origin())));
        return found.build();
    }

    private static <T> void copy(ProjectDescription.Entry<T> entry, ProjectDescription.Builder to) {
        to.add(entry.field(), entry.value());
    }
}
