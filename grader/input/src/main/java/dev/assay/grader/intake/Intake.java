package dev.assay.grader.intake;

import dev.assay.grader.io.UnpackedNames;
import dev.assay.grader.lab.JUnitSettings;
import dev.assay.grader.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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
import java.util.stream.Collectors;

/**
 * Takes in what somebody hands in: a folder, an archive of any of the kinds that {@link Archives} reads, a single Java
 * source, or {@code git:DIR@REF}.
 *
 * <p>If there is a folder {@code src/main/java} with Java sources in it, at the top or further down, those are the
 * submission; otherwise all Java sources are, but those under {@code src/test}. If there are none, but an archive with
 * sources lies in there, that is the submission. {@link #forPackage} narrows this to one lab. Everything else is ignored
 * and only listed, unless it declares a class that is missing ({@link GapFilling}). Text is decoded by {@link SourceText}, so that a
 * program has one digest wherever it was written.
 */
public final class Intake {
    private final IntakeLimits limits;
    private final String studentPackage;
    private final Set<String> classes;
    private final boolean takesTests;
    private final Set<String> tested;
    private final LabClasses expected;

    /** An intake with the standard limits. */
    public Intake() {
        this(IntakeLimits.STANDARD);
    }

    /** An intake with limits of one's own. */
    public Intake(IntakeLimits limits) {
        this(limits, "", Set.of(), false, Set.of(), LabClasses.UNKNOWN);
    }

    private Intake(IntakeLimits limits, String studentPackage, Set<String> classes, boolean takesTests, Set<String> tested,
            LabClasses expected) {
        this.expected = expected;
        this.tested = tested;
        this.takesTests = takesTests;
        this.classes = classes;
        this.limits = limits;
        this.studentPackage = studentPackage;
    }

    /**
     * An intake for one lab. It takes the project that has the lab's package, so a submission may contain other labs.
     * If no source is in that package, it reads the submission as it would without a lab.
     *
     * @param name the lab's student package, such as {@code raft}
     */
    public Intake forPackage(String name) {
        return new Intake(limits, name, Set.of(), false, Set.of(), LabClasses.UNKNOWN);
    }

    /**
     * An intake for one lab. A JUnit lab has no package of its own, so its project is the one with its classes. In a lab
     * with goals, it also takes the student's tests.
     */
    public Intake forLab(LabManifest lab) {
        return forLab(lab, Set.of());
    }

    /**
     * The same for a lab whose tests are known.
     *
     * @param tested the classes that the lab's tests name; empty if unknown. The solution's other classes are its own
     *     business, so a student's test helpers may have their names.
     */
    public Intake forLab(LabManifest lab, Set<String> tested) {
        Set<String> all = Set.copyOf(lab.junit().map(JUnitSettings::classes).orElse(List.of()));
        return new Intake(
                limits, lab.studentPackage(), all, !lab.goals().isEmpty(), tested.isEmpty() ? all : Set.copyOf(tested),
                expected);
    }

    /** The same intake, which looks for these classes in files of any name. */
    public Intake expecting(LabClasses lab) {
        return new Intake(limits, studentPackage, classes, takesTests, tested, lab);
    }

    /** The classes that it looks for. */
    public LabClasses expected() {
        return expected;
    }

    private SourceSearch search(UnpackBudget budget) {
        return new SourceSearch(limits, budget, studentPackage, classes, takesTests, tested, expected);
    }

    /**
     * A submission with the account of its files.
     *
     * @param sources empty if it cannot be read; the report's only doubt is then the reason
     */
    public record Received(Optional<SubmittedSources> sources, IntakeReport report) {}

    /**
     * Reads a submission like {@link #read}, and looks for work that would not be tested.
     *
     * @throws Rejected if the path names nothing that could be a submission
     */
    public Received receive(String path) throws Rejected {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try {
            return searching(path, (tree, search) -> {
                try {
                    SourceSearch.Found found = search.in(tree);
                    SubmittedSources sources = read(found);
                    List<Project.Source> taken = new ArrayList<>(found.sources());
                    taken.addAll(found.tests().values());
                    IntakeAudit audit = new IntakeAudit(expected, taken, search.seen());
                    return new Received(Optional.of(sources), audit.report(search.unopened(), sources.notes()));
                } catch (Rejected rejected) {
                    files.putAll(IntakeAudit.contents(
                            search.seen().stream().limit(limits.sources()).map(Project.Source::file).toList()));
                    throw rejected;
                }
            });
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            if (files.isEmpty() && !path.startsWith(GitLocation.PREFIX) && Files.isRegularFile(Path.of(path))) {
                files.putAll(contained(path, () -> IntakeAudit.contents(
                        UploadList.read(Path.of(path)).isEmpty() ? List.of(alone(Path.of(path))) : List.of())));
            }
            return new Received(Optional.empty(), new IntakeReport(List.of(rejected.getMessage()), List.of(), List.of(), files, "", List.of(), false));
        }
    }

    /** The account of sources whose upload is no longer at hand. */
    public IntakeReport audit(SubmittedSources stored) {
        List<Project.Source> sources = stored.files().stream()
                .map(file -> new Project.Source(
                        new SubmittedFile(new FolderTree(List.of(), limits, new UnpackBudget(limits)), "",
                                new FileTree.Entry(file.path(), FileTree.Kind.FILE)),
                        file.path(), Optional.of(new SourceText(file.text(), false)),
                        SourceOutline.of(file.path(), file.text()), true))
                .toList();
        return new IntakeAudit(expected, sources, sources).report(Map.of(), List.of());
    }

    /** The simple names of the classes that would be graded in a submission; none if it cannot be read. */
    public Set<String> classesIn(String path) {
        try {
            return searching(path, (tree, search) -> search.in(tree).sources().stream()
                    .flatMap(source -> source.outline().types().stream())
                    .collect(Collectors.toSet()));
        } catch (Rejected e) {
            return Set.of(); // Reading the submission reports the reason.
        }
    }

    /**
     * Reads a submission.
     *
     * @param path what the user named
     * @return the submission, at least one source
     * @throws Rejected if it is not there, or is nothing that can be graded
     */
    public SubmittedSources read(String path) throws Rejected {
        return searching(path, this::read);
    }

    /**
     * Lists the commits that change the graded sources, up to a revision. At most 10,000 commits are examined.
     *
     * @param path {@code git:DIR@REF}, where DIR is a repository or a folder in one
     * @throws Rejected if there is no such repository or revision, or git fails
     */
    public SourceHistory history(String path) throws Rejected {
        if (!path.startsWith(GitLocation.PREFIX)) {
            throw Rejected.usage("%s has no git history; use git:DIR@REF".formatted(SubmissionPaths.shown(path)));
        }
        return contained(path, () -> {
            GitLocation location = GitLocation.of(path);
            try (GitRepository repository = location.open(limits)) {
                return new HistoryWalk(location, repository, tree -> version(repository, tree))
                        .walk(tree -> forPackage("").version(repository, tree));
            }
        });
    }

    private HistoryWalk.Version version(GitRepository repository, String tree) throws IOException {
        UnpackBudget budget = new UnpackBudget(limits);
        try (SourceSearch search = search(budget)) {
            HistoryWalk.Version version;
            try {
                String digest = read(new GitTree(repository, tree, limits, budget), search).digest();
                version = new HistoryWalk.Version(Optional.of(digest), "");
            } catch (Rejected rejected) {
                version = new HistoryWalk.Version(Optional.empty(), rejected.getMessage());
            }
            return search.hasLabSources() ? version : HistoryWalk.Version.ABSENT;
        }
    }

    /**
     * Whether there are Java sources in something, in whatever state: what tells a submission from a report that was
     * handed in beside it.
     *
     * @param path as for {@link #read}
     * @return false too if it cannot be looked into, like an archive of an unknown kind
     */
    public boolean holdsSources(String path) {
        try {
            return searching(path, (tree, search) -> {
                try {
                    search.in(tree);
                    return search.hasSources();
                } catch (Rejected e) {
                    return search.hasSources();
                }
            });
        } catch (Rejected e) {
            return false; // What is wrong with it, reading will say.
        }
    }

    /**
     * Where the sources of a submission lie in it, for reports that name files as their author knows them.
     *
     * @param path what the user named
     * @return the folder with a slash at its end, {@code src/main/java/} as a rule; empty if they lie about freely, or
     *     if nothing can be read there (any more)
     */
    public String sourceRoot(String path) {
        try {
            return searching(path, (tree, search) -> search.in(tree).root());
        } catch (Rejected e) {
            return "";
        }
    }

    /** Work that reads a submission. */
    interface Work<T> {
        T run() throws IOException, Rejected;
    }

    private interface Search<T> {
        T in(FileTree tree, SourceSearch search) throws IOException, Rejected;
    }

    /** Turns every failure but the machine's into a rejection of this one submission. */
    static <T> T contained(String path, Work<T> work) throws Rejected {
        try {
            return work.run();
        } catch (InvalidPathException e) {
            throw notThere(path);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (IOException e) {
            DiskFailure.throwIfCauseOf(e);
            throw Rejected.ungradable(
                    "the submission cannot be read (%s); check that this user has permission to read all of its files"
                    .formatted(e.getClass().getSimpleName()));
        } catch (RuntimeException | Error e) {
            DiskFailure.throwIfCauseOf(e);
            throw Rejected.ungradable("the submission cannot be unpacked (%s); submit the project folder as a plain .zip"
                    .formatted(e.getClass().getSimpleName()));
        }
    }

    private <T> T searching(String path, Search<T> work) throws Rejected {
        return contained(path, () -> {
            UnpackBudget budget = new UnpackBudget(limits);
            try (SourceSearch search = search(budget)) {
                if (!path.startsWith(GitLocation.PREFIX)) {
                    try (FileTree tree = tree(path, budget)) {
                        return work.in(tree, search);
                    }
                }
                GitLocation location = GitLocation.of(path);
                try (GitRepository repository = location.open(limits)) {
                    String tree = GitTree.folder(repository, location.resolve(repository, "tree"), location.below())
                            .orElseThrow(location::notInRevision);
                    return work.in(new GitTree(repository, tree, limits, budget), search);
                }
            }
        });
    }

    private FileTree tree(String path, UnpackBudget budget) throws Rejected, IOException {
        Path file = Path.of(path);
        // An empty text is the working folder to Java, and a variable that was not set to everybody else.
        if (Files.isDirectory(file) && !path.isEmpty()) {
            return new FolderTree(List.of(new UploadList.Part("", file)), limits, budget);
        }
        if (!Files.isRegularFile(file)) {
            throw notThere(path);
        }
        List<UploadList.Part> uploads = UploadList.read(file);
        if (!uploads.isEmpty()) {
            return new FolderTree(uploads, limits, budget);
        }
        SubmittedFile alone = alone(file);
        FileReading.Content content = new FileReading(limits).of(alone);
        if (SubmissionPaths.isSource(alone.name()) || (content instanceof FileReading.Text text && text.outline().isWhole())) {
            return alone.tree();
        }
        if (Archives.isNamedLikeOne(alone.name()) || (content == FileReading.Opaque.ARCHIVE && isArchiveOfSources(file))) {
            if (Files.size(file) > limits.archiveBytes()) {
                throw Rejected.archiveTooLarge(limits);
            }
            return Archives.open(Files.newByteChannel(file), limits, budget);
        }
        throw Rejected.usage("%s is not a folder, an archive or a Java source file; give the path of the project folder"
                .formatted(path));
    }

    /** Tells an archive that lacks its extension from an office document. */
    private boolean isArchiveOfSources(Path file) throws IOException, Rejected {
        try (FileTree tree = Archives.open(Files.newByteChannel(file), limits, new UnpackBudget(limits))) {
            return tree.entries().stream().map(FileTree.Entry::path)
                    .anyMatch(path -> SubmissionPaths.isSource(path) || Archives.isNamedLikeOne(path));
        }
    }

    private static Rejected notThere(String path) {
        return Rejected.usage(
                "%s does not exist; give a folder, an archive or git:DIR@REF".formatted(SubmissionPaths.shown(path)));
    }

    private SubmittedFile alone(Path file) throws IOException, Rejected {
        UploadList.Part part = new UploadList.Part(UnpackedNames.trimmed(UnpackedNames.of(file)), file.toRealPath());
        FileTree tree = new FolderTree(List.of(part), limits, new UnpackBudget(limits));
        return new SubmittedFile(tree, "", tree.entries().getFirst());
    }

    SubmittedSources read(FileTree tree) throws IOException, Rejected {
        try (SourceSearch search = search(new UnpackBudget(limits))) {
            return read(tree, search);
        }
    }

    private SubmittedSources read(FileTree tree, SourceSearch search) throws IOException, Rejected {
        return read(search.in(tree));
    }

    private SubmittedSources read(SourceSearch.Found found) throws IOException, Rejected {
        if (found.sources().size() > limits.sources()) {
            throw Rejected.ungradable("the submission has %d Java source files; the limit is %d"
                    .formatted(found.sources().size(), limits.sources()));
        }
        List<SourceFile> files = new ArrayList<>(texts(paths(found.sources())));
        List<Diagnostic> notes = new ArrayList<>(found.notes());
        found.sources().stream()
                .filter(source -> source.content().filter(SourceText::isGuess).isPresent())
                .forEach(source -> notes.add(Diagnostic.warning(source.path(), "was read as windows-1252; save it as UTF-8")));
        files.addAll(tests(found, files, notes));
        if (files.isEmpty()) {
            Rejected.ifAny(notes.stream().map(note -> Diagnostic.error(note.file(), note.message())).toList());
        }
        boolean mayHaveHelpers = found.root().isEmpty() && !found.tests().isEmpty() && !classes.isEmpty();
        return SubmittedSources.of(mayHaveHelpers ? TestHelpers.separated(files, tested) : files, found.ignored())
                .noting(notes);
    }

    /** Tests have limits of their own, and one that cannot be read is left out, so that they never cost other points. */
    private List<SourceFile> tests(SourceSearch.Found found, List<SourceFile> program, List<Diagnostic> notes)
            throws IOException {
        List<SourceFile> tests = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        program.forEach(file -> taken.add(SubmissionPaths.folded(file.path())));
        int tried = 0;
        long chars = 0;
        for (Map.Entry<String, Project.Source> test : found.tests().entrySet()) {
            String path = SubmittedSources.TEST_ROOT + test.getKey();
            String shown = SubmissionPaths.shown(path);
            if (++tried > limits.sources() || chars > limits.totalBytes()) {
                notes.add(Diagnostic.warning(shown, "was ignored along with the tests after it: tests may have %d files and %d KB"
                        .formatted(limits.sources(), limits.totalBytes() >> 10)));
                break;
            }
            try {
                if (!taken.add(SubmissionPaths.folded(path))) {
                    throw Rejected.ungradable("has the same name as another file on some file systems; rename it");
                }
                tests.addAll(texts(paths(List.of(test.getValue().at(path)))));
                chars += tests.getLast().text().length();
            } catch (Rejected unreadable) {
                notes.add(Diagnostic.warning(shown, "was ignored: it " + unreadable.diagnostics().getFirst().message()));
            }
        }
        return tests;
    }

    /** Gives each source its clean path, if it can have one. */
    private Map<String, Project.Source> paths(List<Project.Source> sources) throws Rejected {
        Map<String, Project.Source> byPath = new TreeMap<>();
        Map<String, String> byFolded = new HashMap<>();
        List<Diagnostic> flaws = new ArrayList<>();
        for (Project.Source source : sources.stream().sorted(Comparator.comparing(Project.Source::path)).toList()) {
            String raw = source.path();
            String shown = SubmissionPaths.shown(raw);
            if (raw.length() > limits.pathChars()) {
                flaws.add(Diagnostic.error(shown, "has a path of more than %d characters; shorten it"
                        .formatted(limits.pathChars())));
                continue;
            }
            if (raw.chars().filter(c -> c == '/').count() > limits.depth()) {
                flaws.add(Diagnostic.error(shown, "is nested more than %d folders deep; move it up"
                        .formatted(limits.depth())));
                continue;
            }
            Optional<String> flaw = SubmissionPaths.flaw(raw);
            if (flaw.isPresent()) {
                flaws.add(Diagnostic.error(shown, flaw.get()));
                continue;
            }
            String path = SubmissionPaths.canonical(raw);
            String twin = byFolded.putIfAbsent(SubmissionPaths.folded(path), path);
            if (twin != null) {
                flaws.add(Diagnostic.error(shown, ("has the same name as %s on some file systems, such as those that"
                        + " ignore case; rename one of them")
                        .formatted(SubmissionPaths.shown(twin))));
                continue;
            }
            byPath.put(path, source);
        }
        Rejected.ifAny(flaws);
        return byPath;
    }

    private List<SourceFile> texts(Map<String, Project.Source> byPath) throws IOException, Rejected {
        List<SourceFile> files = new ArrayList<>();
        List<Diagnostic> flaws = new ArrayList<>();
        long total = 0;
        for (Map.Entry<String, Project.Source> source : byPath.entrySet()) {
            Optional<byte[]> bytes = source.getValue().file().tree().read(source.getValue().entry(), limits.sourceBytes());
            total += bytes.map(some -> some.length).orElse(0);
            if (total > limits.totalBytes() + 1L) {
                throw Rejected.ungradable(
                        "the source files are larger than %d KB in total; remove the ones that are not needed"
                        .formatted(limits.totalBytes() >> 10));
            }
            if (bytes.isEmpty()) {
                flaws.add(Diagnostic.error(source.getKey(), "is larger than %d KB; split it into several files"
                        .formatted(limits.sourceBytes() >> 10)));
                if (flaws.size() > 20) {
                    break;
                }
                continue;
            }
            files.add(SourceFile.of(source.getKey(), SourceText.of(bytes.get()).text()));
        }
        Rejected.ifAny(flaws);
        return files;
    }
}
