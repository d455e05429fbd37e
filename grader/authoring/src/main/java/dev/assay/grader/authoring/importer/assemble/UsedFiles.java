package dev.assay.grader.authoring.importer.assemble;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.HiddenParts;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.DataFiles;
import dev.assay.grader.authoring.importer.files.DatabaseFiles;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.HiddenNames;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.lab.LabManifest.Visibility;
import dev.assay.grader.input.lab.ProjectSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a project that its tests need.
 *
 * @param users whether public tests need a file, or only hidden ones. The keys are paths of resources; those of the
 *     working folder start with {@link ExaminationOrder#WORKING_FILE}, and end with a slash for a folder.
 * @param sourceFolders where tests read the solution's sources
 * @param opened who opens the files; empty without a comparison run
 */
public record UsedFiles(Map<String, Visibility> users, List<String> sourceFolders, Optional<Opened> opened) {
    /** The keys of the files that are read while the tests run, and of those that the solution opens. */
    public record Opened(Set<String> inTests, Set<String> bySolution) {}

    /** Files whose use nobody has observed. */
    public UsedFiles(Map<String, Visibility> users, List<String> sourceFolders) {
        this(users, sourceFolders, Optional.empty());
    }

    /**
     * The same files, with each SQL script both as a resource and under its path. Students may load a database's script in
     * one way where the solution uses the other.
     */
    public UsedFiles withBothNamesOfScripts(ProjectFiles project) throws IOException {
        Map<String, Visibility> both = new HashMap<>(users);
        project.resources(users::containsKey).forEach((resource, file) -> {
            List<String> names = List.of(resource, ExaminationOrder.WORKING_FILE + project.pathOf(file));
            List<Visibility> known =
                    names.stream().filter(users::containsKey).map(users::get).toList();
            if (resource.endsWith(".sql") && !known.isEmpty()) {
                Visibility widest = known.contains(Visibility.PUBLIC) ? Visibility.PUBLIC : Visibility.HIDDEN;
                names.forEach(name -> both.put(name, widest));
            }
        });
        return new UsedFiles(both, sourceFolders, opened);
    }

    /** The lab with these files, and with the project's other resources as far as there is room. The globs in {@code data} add further files. */
    public JUnitSources addTo(
            JUnitSources lab,
            ProjectFiles project,
            ProjectDescription description,
            EarlierImport earlier,
            ImportRecord.AddedData data,
            Notes notes)
            throws IOException {
        SortedMap<String, Path> files = project.resources(users::containsKey);
        project.contents().forEach((path, file) -> {
            String key = ExaminationOrder.WORKING_FILE + path;
            if (users.containsKey(key)
                    && !(path.endsWith("/") && users.keySet().stream().anyMatch(other -> fills(other, key)))) {
                files.put(key, file);
            }
        });
        DataFiles others = new DataFiles(project, files, users);
        others.requireEachToSelect(description.all(Field.DATA));
        SortedMap<String, Path> added = others.selectedBy(new Globs("--data", data.globs()));
        Globs hiddenEarlier = new Globs("--hidden", data.hidden());
        Set<Path> kept = Set.copyOf(files.values());
        files.putAll(added);
        Globs hidden = new Globs("--hidden", description.all(Field.HIDDEN));
        Globs published = new Globs("--public", description.all(Field.PUBLIC));
        List<JavaFile> tests =
                JavaFile.of(Stream.concat(lab.publicTests().sources().stream(), lab.hiddenTests().sources().stream())
                        .toList());
        List<String> known = Stream.of(
                        files.values().stream().map(project::pathOf),
                        project.contents().keySet().stream().filter(project::isTestSource),
                        project.casePaths().stream())
                .flatMap(paths -> paths)
                .toList();
        hidden.requireEachToSelect(tests, known);
        published.requireEachToSelect(tests, known);
        Visibility ofUnused = lab.hiddenTests().sources().isEmpty() ? Visibility.PUBLIC : Visibility.HIDDEN;
        SortedMap<String, byte[]> open = new TreeMap<>();
        SortedMap<String, byte[]> secret = new TreeMap<>();
        List<String> tooLarge = new ArrayList<>();
        List<String> listed = new ArrayList<>();
        Set<String> suspects = new TreeSet<>();
        Set<String> unprotected = new TreeSet<>();
        Set<String> hiddenByName = new TreeSet<>();
        HiddenNames names = new HiddenNames(JavaFile.of(lab.reference()));
        boolean hasLostHidden = earlier.hidOtherThan(files.keySet());
        long room = JUnitBuild.MAX_RESOURCE_BYTES;
        for (String key : files.keySet().stream()
                .sorted(Comparator.comparing((String one) -> !users.containsKey(one))
                        .thenComparingLong(one -> files.get(one).toFile().length()))
                .toList()) {
            boolean isFolder = key.endsWith("/");
            room -= isFolder ? 0 : Files.size(files.get(key));
            if (room < 0 && !isFolder) {
                tooLarge.add(key.replace(ExaminationOrder.WORKING_FILE, ""));
                continue;
            }
            String path = project.pathOf(files.get(key));
            // A submission may read the program's own resources at other times than the solution does.
            boolean isForHidden =
                    users.getOrDefault(key, ofUnused) == Visibility.HIDDEN && !path.startsWith("src/main/resources/");
            if (DatabaseFiles.databaseOf(files.get(key)).isPresent()) {
                isForHidden = users.get(key) != Visibility.PUBLIC;
            }
            boolean hasOnlyHiddenReaders = isForHidden && users.containsKey(key);
            if (added.containsKey(key)) {
                // A second copy of one of the lab's files could publish a hidden one.
                boolean isCopy = kept.contains(added.get(key));
                isForHidden = !others.mayBePublic(key) || isCopy;
            }
            boolean isUndecided = !isForHidden
                    && !users.containsKey(key)
                    && !earlier.isHidden().containsKey(key)
                    && !path.startsWith("src/main/resources/");
            if (isUndecided && names.select(path) && !published.select(path)) {
                hiddenByName.add(path);
                isForHidden = true;
            }
            byte[] bytes = isFolder ? new byte[0] : Files.readAllBytes(files.get(key));
            boolean isSuspect = !earlier.isHidden().containsKey(key)
                    && (hiddenEarlier.select(path) || (hasLostHidden && !isFolder) || earlier.hid(bytes));
            boolean isHidden = hidden.select(path)
                    || (!published.select(path) && earlier.isHidden().getOrDefault(key, isForHidden || isSuspect));
            if (isSuspect && isHidden && !isForHidden && !hidden.select(path)) {
                suspects.add(path);
            }
            if (hasOnlyHiddenReaders && !isHidden && !isFolder && !published.select(path)) {
                unprotected.add(path);
            }
            if (added.containsKey(key)) {
                listed.add(path + (isHidden ? " (hidden)" : " (public)"));
            }
            (isHidden ? secret : open).put(isFolder ? key + ExaminationOrder.FOLDER_MARK : key, bytes);
        }
        if (!hiddenByName.isEmpty()) {
            notes.add("These data files are hidden, because their names say so; --public GLOB publishes them: "
                    + Notes.list(List.copyOf(hiddenByName)));
        }
        if (!suspects.isEmpty()) {
            notes.addCause(
                    "These new files are hidden, because they match an earlier --hidden, or may be a hidden file under another name. To publish one, update with --public FILE:\n"
                            + String.join("\n", suspects));
        }
        if (!unprotected.isEmpty()) {
            notes.add(
                    "Warning: only hidden tests read these files, but students get them because of an earlier import. To hide one, update with --hidden FILE:\n"
                            + String.join("\n", unprotected));
        }
        if (!listed.isEmpty()) {
            notes.add("Added by --data:\n" + listed.stream().sorted().collect(Collectors.joining("\n")));
        }
        List<String> leftOut = others.leftOut(added.keySet());
        if (!leftOut.isEmpty()) {
            notes.add(
                    "Left out, because no test opens them with your solution. If a student's solution may, add them with --update --data GLOB:\n"
                            + String.join("\n", leftOut));
        }
        if (!tooLarge.isEmpty()) {
            notes.addCause("Left out, because a lab's files may take only %d MB: %s"
                    .formatted(JUnitBuild.MAX_RESOURCE_BYTES >> 20, Notes.list(tooLarge)));
        }
        Globs allowed = new Globs("--data", data.globs());
        List<String> guarded = openedOnlyByTests(files, earlier).stream()
                .filter(key -> secret.containsKey(key) && !allowed.select(project.pathOf(files.get(key))))
                .toList();
        if (!guarded.isEmpty()) {
            secret.put(HiddenParts.FILE_RECORD, (String.join("\n", guarded) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        ProjectSettings settings = lab.setup().project();
        return new JUnitSources(
                lab.reference(),
                lab.starter(),
                new JUnitSources.Tests(lab.publicTests().sources(), open),
                new JUnitSources.Tests(lab.hiddenTests().sources(), secret),
                lab.libraries(),
                lab.setup()
                        .with(new ProjectSettings(
                                        settings.properties(),
                                        sourceFolders,
                                        settings.usesTestLibraries(),
                                        settings.mainLibraries())
                                .withHeap(settings.heapMegabytes())));
    }

    /** A file can be both a resource and a working file, so what is known of one key applies to the other. */
    private List<String> openedOnlyByTests(Map<String, Path> files, EarlierImport earlier) {
        if (opened.isEmpty()) {
            return HiddenParts.recordedFiles(earlier.hiddenFiles());
        }
        Set<Path> origins =
                opened.get().inTests().stream().map(files::get).collect(Collectors.toCollection(HashSet::new));
        opened.get().bySolution().stream().map(files::get).forEach(origins::remove);
        return files.keySet().stream()
                .filter(key -> origins.contains(files.get(key)))
                .toList();
    }

    /** Whether a folder exists anyway because of another entry. */
    private boolean fills(String other, String folder) {
        return other.startsWith(folder)
                && !other.equals(folder)
                && (users.get(other) == Visibility.PUBLIC || users.get(folder) == Visibility.HIDDEN);
    }
}
