package dev.assay.grader.authoring.importer.trial;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.PlainOrder;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.assemble.UnselectedTests;
import dev.assay.grader.authoring.importer.assemble.UsedFiles;
import dev.assay.grader.authoring.importer.files.DatabaseFiles;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.importer.trial.PlainResults.FileUse;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The files of a comparison run, and what their use says about them. */
public record ProjectCopy(ProjectFiles project, JUnitSources sources, JUnitBuild build) {
    /** Writes all but the omitted files of the project. The solution takes the place of any starter code. */
    public void addTo(ZipOutputStream zip, Set<String> omitted) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        Map<String, byte[]> made = new TreeMap<>();
        project.contents().forEach((path, file) -> files.put(PlainOrder.PROJECT + path, file));
        project.resources(_ -> true).forEach((path, file) -> files.put(PlainOrder.CLASSES + path, file));
        files.keySet().removeAll(omitted);
        for (Path jar : sources.libraries()) {
            if (!LabTools.isTool(jar)) {
                files.put(PlainOrder.LIBRARIES + (10_000 + sources.libraries().indexOf(jar)) + ".jar", jar);
            }
        }
        for (String path : project.contents().keySet()) {
            solutionAt(path)
                    .ifPresent(source ->
                            made.put(PlainOrder.PROJECT + path, source.text().getBytes(StandardCharsets.UTF_8)));
        }
        Map<String, byte[]> classes = new HashMap<>(build.reference());
        TestJar tests = build.publicTests().with(build.hiddenTests());
        TestList.ownClasses(tests)
                .forEach(name -> classes.put(name, tests.classes().get(name)));
        classes.forEach((name, bytes) -> made.put(PlainOrder.CLASSES + name.replace('.', '/') + ".class", bytes));
        files.keySet().removeAll(made.keySet());
        for (Map.Entry<String, Path> file : files.entrySet()) {
            zip.putNextEntry(new ZipEntry(file.getKey()));
            if (!file.getKey().endsWith("/")) {
                Files.copy(file.getValue(), zip);
            }
        }
        for (Map.Entry<String, byte[]> file : made.entrySet()) {
            zip.putNextEntry(new ZipEntry(file.getKey()));
            zip.write(file.getValue());
        }
    }

    /** The binary names of the solution's classes, without those that the course supplies. */
    Set<String> writtenClasses() {
        List<String> supplied = JavaFile.of(sources.reference()).stream()
                .filter(file ->
                        sources.setup().supplied().contains(file.source().path()))
                .flatMap(file -> file.types().stream())
                .toList();
        return build.reference().keySet().stream()
                .filter(name -> !supplied.contains(UnselectedTests.outermost(name)))
                .collect(Collectors.toSet());
    }

    private Optional<Source> solutionAt(String path) {
        return sources.reference().stream()
                .filter(source -> ("/" + path).endsWith("/" + source.path()))
                .max(Comparator.comparingInt(source -> source.path().length()));
    }

    /** The data files that may be old output, or not be needed: they were changed later, or only inspected. */
    Map<String, FileUse> doubtful(PlainResults run) {
        Map<String, FileUse> doubtful = new TreeMap<>(run.files);
        doubtful.entrySet()
                .removeIf(file -> !isData(file.getKey())
                        || file.getValue().dependents.isEmpty()
                        || (file.getValue().isRead && !file.getValue().isChanged));
        return doubtful;
    }

    /** The files of the project's databases that a run has used, by the main file of each database. */
    Map<Path, Set<String>> databases(PlainResults run) {
        Map<Path, Set<String>> databases = new TreeMap<>();
        for (String name : run.files.keySet()) {
            if (isData(name)) {
                DatabaseFiles.databaseOf(project.contents().get(name.substring(PlainOrder.PROJECT.length())))
                        .ifPresent(main -> databases
                                .computeIfAbsent(main, _ -> new TreeSet<>())
                                .add(name));
            }
        }
        return databases;
    }

    private boolean isData(String name) {
        String path = name.replaceFirst("^" + PlainOrder.PROJECT, "");
        return name.startsWith(PlainOrder.PROJECT)
                && project.contents().containsKey(path)
                && !project.isSource(path)
                && solutionAt(path).isEmpty();
    }

    /**
     * What the lab needs.
     *
     * @param needless the doubtful files without which the same tests pass
     * @param onlyForHidden the files without which the public tests pass, even if they open them
     * @param isHidden whether a test class is hidden; the public ones have run first
     */
    UsedFiles used(PlainResults run, Set<String> needless, Set<String> onlyForHidden, Predicate<String> isHidden) {
        Map<String, Visibility> users = new TreeMap<>();
        Set<String> sourceFolders = new TreeSet<>();
        run.files.forEach((name, use) -> {
            String path = name.substring(name.indexOf('/') + 1);
            Set<String> keys = new TreeSet<>();
            if (name.startsWith(PlainOrder.CLASSES)) {
                keys.add(path);
            } else if (name.startsWith(PlainOrder.PROJECT)) {
                solutionAt(path)
                        .map(source ->
                                path.substring(0, path.length() - source.path().length()))
                        .ifPresent(folder -> sourceFolders.add(folder.isEmpty() ? "." : folder.replaceFirst("/$", "")));
                if (isData(name) && !use.dependents.isEmpty() && !needless.contains(name)) {
                    keys.add(ExaminationOrder.WORKING_FILE + path);
                }
                project.contents().headMap(path + "/\0").keySet().stream()
                        .filter(folder -> folder.endsWith("/") && (path + "/").startsWith(folder))
                        .forEach(folder -> keys.add(ExaminationOrder.WORKING_FILE + folder));
            }
            Visibility user = isHidden.test(use.firstClass) ? Visibility.HIDDEN : Visibility.PUBLIC;
            for (String key : keys) {
                boolean isSecret = onlyForHidden.contains(name) && !key.endsWith("/");
                users.merge(
                        key,
                        isSecret ? Visibility.HIDDEN : user,
                        (one, other) -> one == other ? one : Visibility.PUBLIC);
            }
        });
        // A library looks for its configuration on the class path by itself, and would do so for a student too.
        Stream<String> byTests = run.files.keySet().stream()
                .filter(name -> run.files.get(name).isRead)
                .filter(name -> name.startsWith(PlainOrder.PROJECT) || run.namedByTests.contains(name));
        var opened = new UsedFiles.Opened(keys(byTests), keys(run.openedBySolution.stream()));
        return new UsedFiles(users, List.copyOf(sourceFolders), Optional.of(opened));
    }

    /** The keys of resources for paths in the private folder. */
    private static Set<String> keys(Stream<String> names) {
        return names.filter(name -> name.startsWith(PlainOrder.CLASSES) || name.startsWith(PlainOrder.PROJECT))
                .map(name -> (name.startsWith(PlainOrder.CLASSES) ? "" : ExaminationOrder.WORKING_FILE)
                        + name.substring(name.indexOf('/') + 1))
                .collect(Collectors.toSet());
    }
}
