package dev.assay.grader.intake;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the Java sources of a lab in a submission, and in the archives that it contains. Files that systems and editors
 * have added are ignored. The archives stay open until the search is closed.
 */
final class SourceSearch implements AutoCloseable {
    private static final String SOURCE_ROOT = "src/main/java/";
    private static final String TEST_ROOT = "src/test/";
    private static final int MOST_ARCHIVES = 20;
    private static final int MOST_ARCHIVES_DEEP = 4;
    private static final Pattern MANIFEST = Pattern.compile("(|.*/)labs/[^/]+/lab\\.json");
    private static final int MAX_OTHER_FILES = 50;
    private static final int MAX_PACKS = 20;
    private static final int MAX_NOTES = 20;
    private static final int MAX_OUTLINED_BYTES = 32 << 20;

    /** Archives beside an unfinished project may hold the finished one. Larger ones are taken to be data. */
    private static final int MAX_OPTIONAL_ARCHIVE_BYTES = 16 << 20;

    private final IntakeLimits limits;
    private final UnpackBudget budget;
    private final String studentPackage;
    private final String packageFolder;
    private final Set<String> classes;
    private final boolean takesTests;
    private final Set<String> tested;
    private final Map<FileTree, TestSources> tests = new LinkedHashMap<>();
    private final List<Diagnostic> unreadable = new ArrayList<>();
    private final List<FileTree> opened = new ArrayList<>();
    private final List<Intake.Work<List<Project>>> otherFiles = new ArrayList<>();
    private final TreeSet<String> seen = new TreeSet<>();
    private boolean hasSources;
    private boolean hasLabSources;
    private int archives;
    private int outlined;
    private long outlinedBytes;

    /**
     * @param studentPackage the lab's package; empty if every source counts as the lab's
     * @param classes for a JUnit lab, its classes; a project that has one of them is the lab's, with all its sources
     * @param takesTests whether the student's tests are part of the submission
     * @param tested the classes that belong to the program even if their source has tests
     */
    SourceSearch(IntakeLimits limits, UnpackBudget budget, String studentPackage, Set<String> classes, boolean takesTests,
            Set<String> tested) {
        this.tested = tested;
        this.takesTests = takesTests;
        this.classes = classes;
        this.limits = limits;
        this.budget = budget;
        this.studentPackage = studentPackage;
        this.packageFolder = studentPackage.replace('.', '/') + "/";
    }

    /**
     * Where they lie.
     *
     * @param tree what they can be read from
     * @param root the source root in it, with a slash at its end; empty if they lie about freely
     * @param sources the sources of the program, sorted by path; at least one unless there are tests
     * @param tests the sources of the tests, by their paths below {@code src/test/java}
     * @param ignored paths of everything else in the tree
     * @param notes what was found and not taken, though somebody may have meant it
     */
    record Found(
            FileTree tree, String root, List<FileTree.Entry> sources, SortedMap<String, FileTree.Entry> tests,
            List<String> ignored, List<Diagnostic> notes) {}

    /**
     * Searches.
     *
     * @throws Rejected if there are no sources, or several projects of the lab, or links among the sources
     */
    Found in(FileTree tree) throws IOException, Rejected {
        List<Project> projects = search(tree, "", 0);
        String noSources = noSources();
        if (!hasSources) {
            // Any file may be an archive. Most are not, so their failures are neither reported nor counted.
            int reported = unreadable.size();
            for (int i = 0; i < Math.min(otherFiles.size(), MAX_OTHER_FILES); i++) {
                archives = opened.size();
                projects.addAll(otherFiles.get(i).run());
            }
            unreadable.subList(reported, unreadable.size()).clear();
        }
        if (projects.isEmpty()) {
            for (Map.Entry<FileTree, TestSources> alone : tests.entrySet()) {
                if (!alone.getValue().isEmpty()) {
                    return new Found(alone.getKey(), "", List.of(), alone.getValue().of(""), List.of(), List.of());
                }
            }
            Rejected.ifAny(unreadable);
            throw Rejected.ungradable(noSources);
        }
        List<Diagnostic> notes = new ArrayList<>();
        Project project = ProjectChoice.of(projects, studentPackage, limits, notes);
        List<FileTree.Entry> sources = SourceChoice.of(project, studentPackage, limits, notes).stream()
                .map(Project.Source::entry)
                .toList();
        unreadable.forEach(one -> notes.add(Diagnostic.warning(one.file(), "was ignored: " + one.message())));
        Set<FileTree.Entry> graded = new HashSet<>(sources);
        SortedMap<String, FileTree.Entry> own = tests.get(project.tree()).of(project.root());
        graded.addAll(own.values());
        List<String> ignored = project.entries().stream()
                .filter(entry -> !graded.contains(entry))
                .map(FileTree.Entry::path)
                .toList();
        return new Found(
                project.tree(), project.root(), sources, own, ignored, notes.subList(0, Math.min(notes.size(), MAX_NOTES)));
    }

    /** Whether the search has come upon Java sources, in whatever state; to be asked after it. */
    boolean hasSources() {
        return hasSources;
    }

    /** Whether some of those sources are the lab's. */
    boolean hasLabSources() {
        return hasLabSources;
    }

    private List<Project> search(FileTree tree, String archive, int depth) throws IOException, Rejected {
        List<FileTree.Entry> entries = new ArrayList<>(tree.entries());
        entries.sort(Comparator.comparing(FileTree.Entry::path));
        List<String> ofPacks = packFolders(entries);
        TestSources found = tests.computeIfAbsent(tree, _ -> new TestSources());
        List<FileTree.Entry> files = entries.stream()
                .filter(entry -> ofPacks.stream().noneMatch(entry.path()::startsWith))
                .filter(entry -> entry.kind() == FileTree.Kind.FILE && !SubmissionPaths.isIgnored(entry.path()))
                .filter(entry -> !(takesTests && found.take(tree, entry, tested, limits)))
                .filter(entry -> !root(entry).isEmpty() || !("/" + entry.path()).contains("/" + TEST_ROOT))
                .toList();
        files.forEach(file -> seen.add(file.path()));
        List<Project> projects = projects(tree, archive, files, entries);
        boolean hasLab = projects.stream().anyMatch(Project::isOfLab);
        hasSources |= !projects.isEmpty() || !found.isEmpty();
        hasLabSources |= hasLab || (projects.isEmpty() && !found.isEmpty());
        if (projects.stream().noneMatch(project -> project.isOfLab() && project.placeholders() == 0)) {
            boolean opensLibraries = projects.isEmpty() && found.isEmpty();
            for (FileTree.Entry file : files) {
                if (Archives.isNamedLikeOne(file.path()) && (opensLibraries || !file.path().endsWith(".jar"))) {
                    projects.addAll(inArchive(tree, file, archive, depth + 1, hasLab));
                } else if (!hasSources && !file.path().endsWith(".class")) {
                    otherFiles.add(() -> inArchive(tree, file, archive, depth + 1, false));
                }
            }
        }
        if (projects.isEmpty() && found.isEmpty()) {
            SourceChoice.refuseHidden(entries);
        }
        return projects;
    }

    /**
     * The folders of lab packs that hold the instructor's code. A skeleton can be a student's work, because a clone of
     * Assay is a pack too, but not if the pack is inside another project.
     */
    private static List<String> packFolders(List<FileTree.Entry> entries) {
        return entries.stream()
                .map(entry -> MANIFEST.matcher(entry.path()))
                .filter(Matcher::matches)
                .map(manifest -> manifest.group(1))
                .distinct()
                .limit(MAX_PACKS)
                .flatMap(pack -> entries.stream()
                                .anyMatch(entry -> SubmissionPaths.isSource(entry.path())
                                        && !SubmissionPaths.isIgnored(entry.path())
                                        && !entry.path().startsWith(pack))
                        ? Stream.of(pack + "solutions/", pack + "labs/", pack + "skeletons/")
                        : Stream.of(pack + "solutions/"))
                .toList();
    }

    /** The source root that a file is under, with a slash at its end; empty if there is none. */
    private static String root(FileTree.Entry file) {
        int at = ("/" + file.path()).indexOf("/" + SOURCE_ROOT);
        return at < 0 ? "" : file.path().substring(0, at + SOURCE_ROOT.length());
    }

    private List<Project> projects(
            FileTree tree, String archive, List<FileTree.Entry> files, List<FileTree.Entry> entries) {
        // Only so many sources are outlined, so those that are most likely the lab's come first.
        List<FileTree.Entry> sources = files.stream()
                .filter(file -> SubmissionPaths.isSource(file.path()))
                .sorted(Comparator.comparing((FileTree.Entry file) -> !("/" + file.path()).contains("/" + packageFolder))
                        .thenComparing(file -> root(file).isEmpty()))
                .toList();
        Map<String, List<Project.Source>> byRoot = new TreeMap<>();
        for (FileTree.Entry file : sources) {
            String root = root(file);
            String path = file.path().substring(root.length());
            SourceOutline outline = outline(tree, file);
            boolean isOfLab = studentPackage.isEmpty()
                    || (outline.packageName() + ".").startsWith(studentPackage + ".")
                    || path.startsWith(packageFolder)
                    || (root.isEmpty() && outline.packageName().isEmpty() && path.contains("/" + packageFolder));
            byRoot.computeIfAbsent(root, _ -> new ArrayList<>()).add(new Project.Source(file, path, outline, isOfLab));
        }
        List<Project> projects = new ArrayList<>();
        byRoot.forEach((root, inRoot) -> {
            inRoot.sort(Comparator.comparing(Project.Source::path));
            if (!classes.isEmpty() && inRoot.stream().noneMatch(this::declaresLabClass)) {
                inRoot.replaceAll(source -> new Project.Source(source.entry(), source.path(), source.outline(), false));
            }
            projects.add(new Project(tree, archive, root, inRoot, entries));
        });
        return projects;
    }

    private boolean declaresLabClass(Project.Source source) {
        return source.outline().qualifiedTypes().stream().anyMatch(classes::contains);
    }

    private SourceOutline outline(FileTree tree, FileTree.Entry source) {
        if (++outlined > limits.entries() || outlinedBytes > MAX_OUTLINED_BYTES) {
            return SourceOutline.UNKNOWN;
        }
        Optional<byte[]> bytes = peek(tree, source, limits);
        outlinedBytes += bytes.map(some -> some.length).orElse(limits.sourceBytes());
        return bytes.map(some -> SourceOutline.of(source.path(), new String(some, StandardCharsets.UTF_8)))
                .orElse(SourceOutline.UNKNOWN);
    }

    /**
     * The contents of a source that may not be graded at all; empty if it is too large or cannot be read. If it is
     * graded, it is read again and the problem is reported then.
     */
    static Optional<byte[]> peek(FileTree tree, FileTree.Entry source, IntakeLimits limits) {
        try {
            return tree.read(source, limits.sourceBytes());
        } catch (IOException | Rejected e) {
            return Optional.empty();
        }
    }

    // ----------------------------------------------------------------------------------------------------- archives

    /** @param isOptional whether the lab's sources were found already, so that an unreadable archive does not matter */
    private List<Project> inArchive(FileTree tree, FileTree.Entry file, String outer, int depth, boolean isOptional)
            throws IOException, Rejected {
        try {
            if (depth > MOST_ARCHIVES_DEEP || ++archives > MOST_ARCHIVES) {
                throw Rejected.ungradable(
                        "the submission has too many nested archives; submit the project folder itself");
            }
            SeekableByteChannel channel = tree.open(
                            file, isOptional ? MAX_OPTIONAL_ARCHIVE_BYTES : limits.archiveBytes(), budget)
                    .orElseThrow(() -> Rejected.archiveTooLarge(limits));
            opened.add(Archives.open(channel, limits, budget));
            return search(opened.getLast(), outer + file.path() + "/", depth);
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            String name = SubmissionPaths.shown(file.path());
            for (Diagnostic one : isOptional ? List.<Diagnostic>of() : rejected.diagnostics()) {
                unreadable.add(Diagnostic.error(one.file().isEmpty() ? name : name + "/" + one.file(), one.message()));
            }
            return List.of();
        }
    }

    @Override
    public void close() throws IOException {
        for (FileTree tree : opened) {
            tree.close();
        }
    }

    // ------------------------------------------------------------------------------------------------------ nothing

    /** Says what was found instead, where that tells what has gone wrong. */
    private String noSources() {
        String nothing = "the submission contains no Java source files; ";
        for (String path : seen) {
            Optional<String> source = SubmissionPaths.sourceWithEnding(path);
            if (source.isPresent()) {
                return nothing + "%s has an extra file extension: rename it to %s".formatted(
                        SubmissionPaths.shown(path), SubmissionPaths.shown(source.get()));
            }
        }
        String project = "submit the project folder, which contains src/main/java";
        return seen.stream().anyMatch(path -> path.endsWith(".class"))
                ? nothing + "class files cannot be graded: " + project
                : nothing + project;
    }
}
