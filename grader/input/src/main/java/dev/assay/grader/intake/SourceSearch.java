package dev.assay.grader.intake;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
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
    private final Deque<Intake.Work<List<Project>>> spareArchives = new ArrayDeque<>();
    private final Map<SubmittedFile, Project.Source> seen = new LinkedHashMap<>();
    private final Map<SubmittedFile, String> unopened = new LinkedHashMap<>();
    private final List<Project.Source> candidates = new ArrayList<>();
    private final LabClasses lab;
    private final FileReading reading;
    private boolean hasClassFiles;
    private boolean hasSources;
    private boolean hasLabSources;
    private int archives;

    /**
     * @param studentPackage the lab's package; empty if every source counts as the lab's
     * @param classes for a JUnit lab, its classes; a project that has one of them is the lab's, with all its sources
     * @param takesTests whether the student's tests are part of the submission
     * @param tested the classes that belong to the program even if their source has tests
     */
    SourceSearch(
            IntakeLimits limits,
            UnpackBudget budget,
            String studentPackage,
            Set<String> classes,
            boolean takesTests,
            Set<String> tested,
            LabClasses lab) {
        this.lab = lab;
        this.reading = new FileReading(limits);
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
     * @param root the source root, with a slash at its end; empty if they lie about freely
     * @param sources the sources of the program, sorted by path; at least one unless there are tests
     * @param tests the sources of the tests, by their paths below {@code src/test/java}
     * @param ignored paths of everything else in the tree
     * @param notes what was found and not taken, though somebody may have meant it
     */
    record Found(
            String root,
            List<Project.Source> sources,
            SortedMap<String, Project.Source> tests,
            List<String> ignored,
            List<Diagnostic> notes) {}

    /**
     * Searches.
     *
     * @throws Rejected if there are no sources, or several projects of the lab, or links among the sources
     */
    Found in(FileTree tree) throws IOException, Rejected {
        List<Project> projects = search(tree, "", 0);
        // A large file in an archive shows its kind only once it is unpacked.
        for (int i = 0; !hasSources && i < Math.min(otherFiles.size(), MAX_OTHER_FILES); i++) {
            projects.addAll(otherFiles.get(i).run());
        }
        // These can fill gaps and hold copies, but never displace the sources beside them.
        boolean hasProject = hasLabSources && !projects.isEmpty();
        while (!spareArchives.isEmpty()) {
            List<Project> spare = spareArchives.pop().run();
            projects.addAll(hasProject ? List.of() : spare);
        }
        List<Diagnostic> notes = new ArrayList<>();
        Optional<Project> project = projects.isEmpty()
                ? Optional.empty()
                : Optional.of(ProjectChoice.of(projects, studentPackage, lab, notes));
        List<Project.Source> chosen =
                project.isEmpty() ? List.of() : SourceChoice.of(project.get(), studentPackage, lab, limits, notes);
        List<Project.Source> sources = new GapFilling(chosen, lab, notes).from(candidates, limits);
        hasLabSources |= sources.size() > chosen.size();
        String root = project.map(Project::root).orElse("");
        SortedMap<String, Project.Source> own = tests(tree, projects, project, sources);
        if (sources.isEmpty() && own.isEmpty()) {
            Rejected.ifAny(unreadable);
            throw Rejected.ungradable(noSources());
        }
        unreadable.forEach(one -> notes.add(Diagnostic.warning(one.file(), "was ignored: " + one.message())));
        Set<FileTree.Entry> graded = new HashSet<>();
        Stream.concat(sources.stream(), own.values().stream()).forEach(source -> graded.add(source.entry()));
        List<String> ignored = project.stream()
                .flatMap(one -> one.entries().stream())
                .filter(entry -> !graded.contains(entry))
                .map(FileTree.Entry::path)
                .toList();
        return new Found(root, sources, own, ignored, notes.subList(0, Math.min(notes.size(), MAX_NOTES)));
    }

    private SortedMap<String, Project.Source> tests(
            FileTree tree, List<Project> projects, Optional<Project> project, List<Project.Source> sources) {
        SortedMap<String, Project.Source> own = new TreeMap<>();
        project.ifPresent(one -> own.putAll(tests.get(one.tree()).of(one.root())));
        // Tests may have been uploaded apart from the program.
        tests.forEach((other, found) -> {
            boolean isPart = sources.stream().anyMatch(source -> source.file().tree() == other)
                    || (other == tree && projects.stream().noneMatch(one -> one.tree() == other));
            if (project.filter(one -> one.tree() == other).isEmpty() && (own.isEmpty() || isPart)) {
                found.of("").forEach(own::putIfAbsent);
            }
        });
        return own;
    }

    /** Every file that the search has examined, except for archives with sources. */
    List<Project.Source> seen() {
        return List.copyOf(seen.values());
    }

    /** The files that may have sources but could not be examined, each with the reason. */
    Map<SubmittedFile, String> unopened() {
        return unopened;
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
        List<SubmittedFile> files = entries.stream()
                .filter(entry ->
                        entry.kind() == FileTree.Kind.FILE && ofPacks.stream().noneMatch(entry.path()::startsWith))
                // Only so many files are read, so those that are most likely the lab's come first.
                .sorted(Comparator.comparing((FileTree.Entry file) -> !SubmissionPaths.isSource(file.path()))
                        .thenComparing(file -> !("/" + file.path()).contains("/" + packageFolder))
                        .thenComparing(file -> root(file).isEmpty()))
                .map(entry -> new SubmittedFile(tree, archive, entry))
                .toList();
        List<String> projectFolders = files.stream()
                .map(file -> root(file.entry()))
                .filter(root -> !root.isEmpty())
                .map(root -> root.substring(0, root.length() - SOURCE_ROOT.length()))
                .distinct()
                .limit(MAX_PACKS)
                .toList();
        Map<String, List<Project.Source>> byRoot = new TreeMap<>();
        List<SubmittedFile> packed = new ArrayList<>();
        for (SubmittedFile file : files) {
            String path = file.entry().path();
            String root = root(file.entry());
            boolean isTest = root.isEmpty() && ("/" + path).contains("/" + TEST_ROOT);
            hasClassFiles |= path.endsWith(".class");
            boolean isAuxiliary = root.isEmpty() && projectFolders.stream().anyMatch(path::startsWith);
            if (!mayBeWork(file, isTest, isAuxiliary)) {
                continue;
            }
            FileReading.Content content = reading.of(file);
            Project.Source source = source(file, root, content);
            if (content == FileReading.Opaque.MARKUP) {
                continue;
            }
            // A student's project has the sources of the contract and the testbed, each in the folder of its package.
            if (!isAuxiliary || source.isOfLab() || !source.isInItsPackageFolder()) {
                seen.put(file, source);
            }
            if (file.isByproduct()) {
                continue;
            }
            if (content == FileReading.Opaque.ARCHIVE) {
                packed.add(file);
            } else if (content == FileReading.Opaque.UNREAD && !SubmissionPaths.isSource(path)) {
                otherFiles.add(() -> inArchive(file, depth + 1, Need.GUESS));
            } else if (!(takesTests && found.take(source, tested)) && !isTest) {
                candidates.add(source);
                if (SubmissionPaths.isSource(path) && !SubmissionPaths.isIgnored(path)) {
                    byRoot.computeIfAbsent(root, _ -> new ArrayList<>()).add(source);
                }
            }
        }
        noteBuildFolders(tree, archive);
        List<Project> projects = new ArrayList<>();
        byRoot.forEach(
                (root, sources) -> projects.add(new Project(tree, archive, depth, root, sorted(sources), entries)));
        boolean hasLab = projects.stream().anyMatch(Project::isOfLab);
        hasSources |= !projects.isEmpty() || !found.isEmpty();
        hasLabSources |= hasLab || (projects.isEmpty() && !found.isEmpty());
        boolean isFinished = projects.stream().anyMatch(project -> project.isOfLab() && project.placeholders() == 0);
        boolean opensLibraries = projects.isEmpty() && found.isEmpty();
        for (SubmittedFile file : packed) {
            boolean isLibrary = !opensLibraries && file.name().endsWith(".jar");
            Need need = hasLab ? Need.OPTIONAL : Need.REQUIRED;
            if (!isFinished && !isLibrary && Archives.isNamedLikeOne(file.name())) {
                projects.addAll(inArchive(file, depth + 1, need));
            } else if (!isLibrary) {
                spareArchives.add(() -> inArchive(file, depth + 1, need));
            } else if (file.name().equals(file.entry().path())) {
                spareArchives.add(() -> inLibrary(file, depth + 1));
            }
        }
        if (projects.isEmpty() && found.isEmpty()) {
            SourceChoice.refuseHidden(entries);
        }
        return projects;
    }

    /**
     * Whether a file is worth reading.
     *
     * @param isAuxiliary whether it is in a Maven project but outside the source root, like build files and handouts
     */
    private boolean mayBeWork(SubmittedFile file, boolean isTest, boolean isAuxiliary) {
        String name = file.name();
        boolean isSource = SubmissionPaths.isSource(name);
        boolean isNamedAfterClass = lab.all().stream().anyMatch(file::isNamedAfter);
        if (file.isByproduct()) {
            return isNamedAfterClass;
        }
        if (isTest) {
            return isSource && (takesTests || isNamedAfterClass);
        }
        // A project's handout is often named like one of its classes.
        boolean isHandout = isAuxiliary && (name.endsWith(".md") || name.endsWith(".html"));
        return (isNamedAfterClass && !isHandout)
                || Archives.isNamedLikeOne(name)
                || name.toLowerCase(Locale.ROOT).contains(".java")
                || !(isAuxiliary || name.endsWith(".class"));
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

    private void noteBuildFolders(FileTree tree, String archive) {
        for (String path : tree.sourcesInBuildFolders()) {
            SubmittedFile file = new SubmittedFile(tree, archive, new FileTree.Entry(path, FileTree.Kind.SKIPPED));
            if (lab.all().stream().anyMatch(file::isNamedAfter)) {
                seen.put(file, source(file, "", FileReading.Opaque.UNREAD));
            }
        }
    }

    private Project.Source source(SubmittedFile file, String root, FileReading.Content content) {
        String path = file.entry().path().substring(root.length());
        if (!(content instanceof FileReading.Text(SourceText text, SourceOutline outline))) {
            return new Project.Source(file, path, Optional.empty(), SourceOutline.UNKNOWN, isOfLab(root, path, ""));
        }
        return new Project.Source(file, path, Optional.of(text), outline, isOfLab(root, path, outline.packageName()));
    }

    private boolean isOfLab(String root, String path, String packageName) {
        return studentPackage.isEmpty()
                || (packageName + ".").startsWith(studentPackage + ".")
                || path.startsWith(packageFolder)
                || (root.isEmpty() && packageName.isEmpty() && path.contains("/" + packageFolder));
    }

    /** The sources of one project by path. In a JUnit lab, none is the lab's unless one of them has a class of the lab. */
    private List<Project.Source> sorted(List<Project.Source> sources) {
        sources.sort(Comparator.comparing(Project.Source::path));
        if (!classes.isEmpty() && sources.stream().noneMatch(this::declaresLabClass)) {
            sources.replaceAll(one -> new Project.Source(one.file(), one.path(), one.content(), one.outline(), false));
        }
        return sources;
    }

    private boolean declaresLabClass(Project.Source source) {
        return source.outline().qualifiedTypes().stream().anyMatch(classes::contains);
    }

    // ----------------------------------------------------------------------------------------------------- archives

    /** A jar beside the sources matters only if it has a class of the lab. Libraries often include their own sources. */
    private List<Project> inLibrary(SubmittedFile jar, int depth) throws IOException, Rejected {
        inArchive(jar, depth, Need.OPTIONAL);
        Predicate<Project.Source> isForeign = source -> source.file().archive().startsWith(jar.place() + "/")
                && Collections.disjoint(lab.all(), source.outline().qualifiedTypes())
                && !lab.all().contains(source.path().replaceFirst("\\.class$", "").replace('/', '.'));
        seen.values().removeIf(isForeign);
        candidates.removeIf(isForeign);
        return List.of();
    }

    /** Why a file is opened as an archive. */
    private enum Need {
        /** The lab's sources are not beside it. */
        REQUIRED,
        /** They are, but it may have more of them. */
        OPTIONAL,
        /** Nothing else has sources. The file is probably no archive, so a failure means nothing. */
        GUESS
    }

    private List<Project> inArchive(SubmittedFile file, int depth, Need need) throws IOException, Rejected {
        try {
            if (depth > MOST_ARCHIVES_DEEP || (need != Need.GUESS && ++archives > MOST_ARCHIVES)) {
                throw Rejected.ungradable(
                        "the submission has too many nested archives; submit the project folder itself");
            }
            boolean isCapped = need == Need.OPTIONAL && !(file.tree() instanceof FolderTree);
            Optional<SeekableByteChannel> channel = file.tree()
                    .open(file.entry(), isCapped ? MAX_OPTIONAL_ARCHIVE_BYTES : limits.archiveBytes(), budget);
            if (channel.isEmpty() && isCapped) {
                return List.of();
            }
            opened.add(Archives.open(channel.orElseThrow(() -> Rejected.archiveTooLarge(limits)), limits, budget));
            List<Project> projects = search(opened.getLast(), file.place() + "/", depth);
            if (!projects.isEmpty() || Archives.isNamedLikeOne(file.name())) {
                seen.remove(file);
            } else {
                // An office document counts as one file, and not as its parts.
                seen.values()
                        .removeIf(part -> part.file().archive().equals(file.place() + "/")
                                && !part.outline().isWhole()
                                && lab.all().stream()
                                        .map(LabClasses::simpleName)
                                        .noneMatch(type -> LabClasses.hasDeclaration(part.text(), type)));
            }
            return projects;
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            if (need != Need.GUESS) {
                unopened.put(file, rejected.diagnostics().getFirst().message());
            }
            String name = SubmissionPaths.shown(file.entry().path());
            for (Diagnostic one : need == Need.REQUIRED ? rejected.diagnostics() : List.<Diagnostic>of()) {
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
        for (Project.Source source : candidates) {
            if (source.outline().isWhole()) {
                return nothing
                        + "%s has Java code, but no class of this lab; check its package line and its file name"
                                .formatted(source.file().shown());
            }
        }
        for (SubmittedFile file : seen.keySet()) {
            if (file.isByproduct()) {
                return nothing
                        + "%s is ignored as an editor's or a build's file; move or rename it".formatted(file.shown());
            }
        }
        String project = "submit the project folder, which contains src/main/java";
        return hasClassFiles ? nothing + "class files cannot be graded: " + project : nothing + project;
    }
}
