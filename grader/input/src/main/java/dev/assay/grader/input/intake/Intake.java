package dev.assay.grader.input.intake;

import dev.assay.grader.input.intake.Project.Source;
import dev.assay.grader.input.intake.SubmittedFile.Cause;
import dev.assay.grader.input.intake.SubmittedFile.Opened;
import dev.assay.grader.input.intake.SubmittedFile.Text;
import dev.assay.grader.input.intake.SubmittedFile.Unopened;
import dev.assay.grader.input.io.UnpackedNames;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.LabManifest;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes in what somebody hands in: a folder, an archive of any of the kinds that {@link Archives} reads, a single Java
 * source, or {@code git:DIR@REF}.
 *
 * <p>The {@link Inventory} reads the upload, the {@link Choice} selects one lab's sources from it, and the {@link Audit}
 * looks for work among the rest.
 */
public final class Intake {
    private final IntakeLimits limits;
    private final LabScope scope;
    private final Optional<EditedResources> resources;
    private final StoredReadings stored;

    /** An intake with the standard limits. */
    public Intake() {
        this(IntakeLimits.STANDARD);
    }

    /** An intake with limits of one's own. */
    public Intake(IntakeLimits limits) {
        this(limits, new LabScope("", Set.of(), false, Set.of(), LabClasses.UNKNOWN), Optional.empty(), StoredReadings.NONE);
    }

    private Intake(IntakeLimits limits, LabScope scope, Optional<EditedResources> resources, StoredReadings stored) {
        this.stored = stored;
        this.resources = resources;
        this.limits = limits;
        this.scope = scope;
    }

    /**
     * An intake for one lab. It takes the project that has the lab's package, so a submission may contain other labs.
     * If no source is in that package, it reads the submission as it would without a lab.
     *
     * @param name the lab's student package, such as {@code raft}
     */
    public Intake forPackage(String name) {
        return new Intake(limits, new LabScope(name, Set.of(), false, Set.of(), LabClasses.UNKNOWN), resources, stored);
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
        Set<String> named = tested.isEmpty() ? all : Set.copyOf(tested);
        return new Intake(limits, new LabScope(lab.studentPackage(), all, !lab.goals().isEmpty(), named, scope.lab()), resources, stored);
    }

    /** The same intake, which looks for these classes in files of any name. */
    public Intake expecting(LabClasses lab) {
        return new Intake(limits, new LabScope(scope.studentPackage(), scope.classes(), scope.takesTests(), scope.tested(), lab), resources, stored);
    }

    /** The same intake, which warns if {@code src/main/resources} differs from these files, by their paths in it. */
    public Intake comparingResources(Supplier<Map<String, byte[]>> ofCourse) {
        return new Intake(limits, scope, Optional.of(new EditedResources(ofCourse, Set.of())), stored);
    }

    /** The same intake, for which a resource with one of these {@link ResourceVersions} is not edited either. */
    public Intake acceptingResources(Set<String> versions) {
        return new Intake(limits, scope, resources.map(edits -> new EditedResources(edits.ofCourse(), versions)), stored);
    }

    /** The {@link ResourceVersions} of the course's own resources; empty if it compares none. */
    public Set<String> resourceVersions() {
        return resources.map(edits -> ResourceVersions.of(edits.ofCourse().get())).orElse(Set.of());
    }

    /**
     * The same intake, in which a file keeps the text that Assay 0.11.0 or earlier has guessed and stored for it.
     *
     * @param isStored whether such a version has stored a file with this {@link SourceFile#digest}
     */
    public Intake keepingTexts(Predicate<String> isStored) {
        return new Intake(limits, scope, resources, new StoredReadings(isStored));
    }

    /** The classes that it looks for. */
    public LabClasses expected() {
        return scope.lab();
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
        try {
            return inspect(path, true, (inventory, upload) -> {
                String digest = path.startsWith(GitLocation.PREFIX) ? "" : upload.digest();
                String design = inventory.design().isEmpty() ? "" : SourceDigests.ofUpload(inventory.design());
                try {
                    Choice.Found found = choose(upload);
                    SubmittedSources sources = read(found, upload, inventory);
                    List<Source> taken = new ArrayList<>(found.sources());
                    found.tests().forEach((name, test) -> taken.add(test.at(SubmittedSources.TEST_ROOT + name)));
                    Audit audit = new Audit(upload.files(), taken, scope);
                    return new Received(Optional.of(sources), audit.report(sources, digest, design, inventory::contents));
                } catch (Rejected rejected) {
                    List<SubmittedFile> work = Audit.possibleWork(upload.files(), scope).map(Source::file).toList();
                    boolean isProse = Audit.possibleWork(upload.files(), scope).allMatch(Audit::isProse);
                    if (inventory.isLooseAnswer() || (!design.isEmpty() && isProse)) {
                        return new Received(Optional.empty(), IntakeReport.ofDesignAlone(digest, design));
                    }
                    SortedMap<String, byte[]> kept = inventory.contents(work);
                    return unread(rejected, kept.isEmpty() ? inventory.contents(upload.alone().stream().toList()) : kept, digest, design);
                }
            });
        } catch (Rejected rejected) {
            return unread(rejected.unlessUsage(), new TreeMap<>(), "", "");
        }
    }

    /** A digest of all that {@link #receive} can see of an upload, without opening archives; empty if something is unreadable. */
    public Optional<String> fingerprint(String path) {
        try {
            return Optional.of(contained(path, () -> {
                if (path.startsWith(GitLocation.PREFIX)) {
                    GitLocation location = GitLocation.of(path);
                    try (GitRepository repository = location.open(limits)) {
                        return location.resolve(repository, "tree") + location.below();
                    }
                }
                Path file = Path.of(path);
                List<UploadList.Part> parts = Files.isDirectory(file) ? List.of(new UploadList.Part("", file)) : UploadList.read(file);
                List<UploadList.Part> all = parts.isEmpty() ? List.of(new UploadList.Part(UnpackedNames.of(file), file.toRealPath())) : parts;
                return parts.size() + new FolderTree(all, limits, new UnpackBudget(limits)).digest();
            }));
        } catch (Rejected e) {
            return Optional.empty(); // Receiving the upload reports the reason.
        }
    }

    /**
     * Reads the documents and pictures of an upload that is not a commit.
     *
     * @throws Rejected if it is not there, or cannot be opened
     */
    public Documents documents(String path, boolean withDesign) throws Rejected {
        return inspect(path, true, (inventory, upload) -> {
            List<SubmittedFile> all = new ArrayList<>(Documents.among(upload.alone().map(List::of).orElse(upload.files())));
            all.removeAll(withDesign ? Set.of() : Set.copyOf(inventory.design()));
            return Documents.read(upload.digest(), all, inventory);
        });
    }

    /** The same for the files in {@code src/design}, whatever their format. The upload may be a commit. */
    public Documents design(String path) throws Rejected {
        return inspect(path, true, (all, _) -> Documents.read(SourceDigests.ofUpload(all.design()), Documents.textsFirst(all.answer()), all));
    }

    /** An upload's {@link #design}, and the {@link #documents} that are no part of it. */
    public record Writings(Documents design, Documents others) {}

    /** Reads both in one pass. */
    public Writings writings(String path) throws Rejected {
        return inspect(path, true, (inventory, upload) -> {
            List<SubmittedFile> others = new ArrayList<>(Documents.among(upload.alone().map(List::of).orElse(upload.files())));
            others.removeAll(Set.copyOf(inventory.answer()));
            return new Writings(
                    Documents.read("", Documents.textsFirst(inventory.answer()), inventory), Documents.read("", others, inventory));
        });
    }

    /** The commits up to {@code git:DIR@REF} that write or change the design answer, oldest first. */
    public List<SourceHistory.Commit> designChanges(String path) throws Rejected {
        return contained(path, () -> {
            GitLocation location = GitLocation.of(path);
            try (GitRepository repository = location.open(limits)) {
                Map<List<String>, HistoryWalk.Version> answers = new HashMap<>();
                return new HistoryWalk(location, repository, id -> {
                    GitTree tree = new GitTree(repository, id, limits, new UnpackBudget(limits));
                    List<FileTree.Entry> entries = tree.entries();
                    FileRoles roles = FileRoles.of(entries, scope);
                    // An answer may be in any archive, but a commit that changes only sources need not be opened.
                    List<String> key = entries.stream()
                            .filter(entry -> roles.isDesign(entry.path()) || !SubmissionPaths.isSource(entry.path()))
                            .map(entry -> entry.path() + tree.checksum(entry)).toList();
                    if (!answers.containsKey(key)) {
                        answers.put(key, answerIn(tree));
                    }
                    return answers.get(key);
                }).changesAfter(Set.of());
            }
        });
    }

    private HistoryWalk.Version answerIn(GitTree tree) throws IOException, Rejected {
        try (Inventory inventory = new Inventory(limits, scope, stored, true)) {
            inventory.of(_ -> tree);
            return new HistoryWalk.Version(
                    SubmittedFile.all(inventory.answer()).map(file -> file.place() + file.checksum()).reduce(String::concat), "");
        }
    }

    /**
     * The bytes of an upload's Java sources as they were submitted, by place.
     *
     * @throws Rejected if it is not there, or cannot be opened
     */
    public SortedMap<String, byte[]> sourceBytes(String path) throws Rejected {
        return inspect(path, false, (inventory, upload) ->
                inventory.contents(SubmittedFile.all(upload.files()).filter(SubmittedFile::isSource).toList()));
    }

    private static Received unread(Rejected why, SortedMap<String, byte[]> kept, String digest, String design) {
        List<String> doubts = List.of(why.getMessage());
        return new Received(Optional.empty(), new IntakeReport(doubts, List.of(), List.of(), kept, "", digest, design, List.of(), false));
    }

    /** The account of sources whose upload is no longer at hand. */
    public IntakeReport audit(SubmittedSources kept) {
        List<Source> sources = new ArrayList<>();
        for (SourceFile file : kept.files()) {
            Text text = new Text(new SourceText(file.text()), SourceOutline.of(file.path(), file.text()), file.text().length());
            sources.add(scope.source(new SubmittedFile("", new FileTree.Entry(file.path(), FileTree.Kind.FILE), true, "", text)));
        }
        return new Audit(List.of(), sources, scope).report(kept, "", "", _ -> new TreeMap<>());
    }

    /** The simple names of the classes that would be graded in a submission; none if it cannot be read. */
    public Set<String> classesIn(String path) {
        return ask(path, Set.of(), (_, upload) -> choose(upload).sources().stream()
                .flatMap(source -> source.outline().types().stream())
                .collect(Collectors.toSet()));
    }

    /**
     * Reads a submission.
     *
     * @param path what the user named
     * @return the submission, at least one source
     * @throws Rejected if it is not there, or is nothing that can be graded
     */
    public SubmittedSources read(String path) throws Rejected {
        return inspect(path, false, (inventory, upload) -> read(choose(upload), upload, inventory));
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

    /**
     * The commits of a branch that change the graded sources after some known commits, oldest first.
     *
     * @param knownIds the full hashes of the commits at which the search stops
     * @throws Rejected if git fails
     */
    public List<SourceHistory.Commit> changesAfter(GitBranch branch, Set<String> knownIds) throws Rejected {
        return contained(branch.path(), () -> {
            GitLocation location = GitLocation.of(branch.path());
            try (GitRepository repository = location.open(limits)) {
                return new HistoryWalk(location, repository, tree -> version(repository, tree)).changesAfter(knownIds);
            }
        });
    }

    /**
     * The local and remote branches with commits that a revision lacks, the most recent first. There are none if the
     * revision names a tag.
     *
     * @param path {@code git:DIR@REF}
     * @throws Rejected if git fails
     */
    public List<GitBranch> unmergedBranches(String path, int limit) throws Rejected {
        return contained(path, () -> {
            GitLocation location = GitLocation.of(path);
            try (GitRepository repository = location.open(limits)) {
                return repository.unmergedBranches(location, limit);
            }
        });
    }

    private HistoryWalk.Version version(GitRepository repository, String id) throws IOException {
        boolean hasLabSources = false;
        try (Inventory inventory = new Inventory(limits, scope, stored, false)) {
            GitTree tree = new GitTree(repository, id, limits, inventory.budget());
            List<SubmittedFile> files = inventory.of(_ -> tree);
            Choice choice = new Choice(
                    files.stream().filter(file -> !(tree.lacks(file) && scope.isInOtherPackage(file))).toList(), scope);
            hasLabSources = choice.hasLabSources();
            boolean mayBePacked = !hasLabSources;
            if (files.stream().filter(tree::lacks).anyMatch(file -> scope.expects(file) || (mayBePacked && file.isArchive()))) {
                return HistoryWalk.Version.MISSING;
            }
            Choice.Found found = choice.found(limits);
            hasLabSources |= found.sources().stream().anyMatch(source -> source.declaresAny(scope.lab().all()));
            if (!hasLabSources) {
                return HistoryWalk.Version.ABSENT;
            }
            return Stream.concat(found.sources().stream(), found.tests().values().stream()).map(Source::file).anyMatch(tree::lacks)
                    ? HistoryWalk.Version.MISSING
                    : new HistoryWalk.Version(Optional.of(read(found).digest()), "");
        } catch (Rejected rejected) {
            if (rejected.isMissingObject()) {
                return HistoryWalk.Version.MISSING;
            }
            return hasLabSources ? new HistoryWalk.Version(Optional.empty(), rejected.getMessage()) : HistoryWalk.Version.ABSENT;
        }
    }

    /** Whether a path has Java sources, in whatever state, unlike a report; false if it cannot be opened. */
    public boolean holdsSources(String path) {
        return ask(path, false, (_, upload) -> SubmittedFile.all(upload.files()).anyMatch(SubmittedFile::isSource));
    }

    /** The folder of a submission's sources, such as {@code src/main/java/}; empty if it has none or cannot be read. */
    public String sourceRoot(String path) {
        return ask(path, "", (_, upload) -> choose(upload).root());
    }

    private <T> T ask(String path, T ifUnreadable, Query<T> query) {
        try {
            return inspect(path, false, query);
        } catch (Rejected e) {
            return ifUnreadable; // Reading the submission reports the reason.
        }
    }

    /** Work that reads a submission. */
    interface Work<T> {
        T run() throws IOException, Rejected;
    }

    private interface Query<T> {
        T on(Inventory inventory, Upload upload) throws Rejected;
    }

    /** The files of an upload. {@code alone} is present if it is a single file or archive. */
    private record Upload(List<SubmittedFile> files, Optional<SubmittedFile> alone) {
        /** The name of a single archive does not count, because platforms choose it. */
        String digest() {
            return alone.filter(file -> file.isUnopened(Cause.ARCHIVE))
                    .map(file -> SourceFile.of("", file.checksum()).digest())
                    .orElseGet(() -> SourceDigests.ofUpload(files));
        }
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
            throw Rejected.of(e);
        } catch (RuntimeException | Error e) {
            DiskFailure.throwIfCauseOf(e);
            throw Rejected.ungradable("the submission cannot be unpacked (%s); submit the project folder as a plain .zip"
                    .formatted(e.getClass().getSimpleName()));
        }
    }

    private <T> T inspect(String path, boolean isForAudit, Query<T> query) throws Rejected {
        return contained(path, () -> {
            try (Inventory inventory = new Inventory(limits, scope, stored, isForAudit)) {
                if (!path.startsWith(GitLocation.PREFIX)) {
                    return query.on(inventory, onDisk(path, inventory));
                }
                GitLocation location = GitLocation.of(path);
                try (GitRepository repository = location.open(limits)) {
                    String tree = GitTree.folder(repository, location.resolve(repository, "tree"), location.below())
                            .orElseThrow(location::notInRevision);
                    List<SubmittedFile> files = inventory.of(budget -> new GitTree(repository, tree, limits, budget));
                    return query.on(inventory, new Upload(files, Optional.empty()));
                }
            }
        });
    }

    private Upload onDisk(String path, Inventory inventory) throws Rejected, IOException {
        Path file = Path.of(path);
        // An empty text is the working folder to Java, and a variable that was not set to everybody else.
        if (path.isEmpty() || !(Files.isDirectory(file) || Files.isRegularFile(file))) {
            throw notThere(path);
        }
        List<UploadList.Part> parts = Files.isDirectory(file) ? List.of(new UploadList.Part("", file)) : UploadList.read(file);
        if (!parts.isEmpty()) {
            List<SubmittedFile> files = inventory.of(budget -> new FolderTree(parts, limits, budget));
            inventory.takeLooseAnswer(files);
            return new Upload(files, Optional.empty());
        }
        SubmittedFile alone = inventory.ofFile(file);
        // The names inside tell an archive that lacks its extension from an office document.
        boolean isNamedLikeWork = SubmittedFile.all(List.of(alone))
                .anyMatch(one -> SubmissionPaths.isSource(one.path()) || Archives.isNamedLikeOne(one.path()));
        if (isNamedLikeWork || alone.outline().isWhole() || alone.isUnopened(Cause.ARCHIVE)) {
            inventory.takeLooseAnswer(alone.inside());
            return new Upload(alone.content() instanceof Opened ? alone.inside() : List.of(alone), Optional.of(alone));
        }
        throw Rejected.usage("%s is not a folder, an archive or a Java source file; give the path of the project folder"
                .formatted(path));
    }

    private static Rejected notThere(String path) {
        return Rejected.usage(
                "%s does not exist; give a folder, an archive or git:DIR@REF".formatted(SubmissionPaths.shown(path)));
    }

    private Choice.Found choose(Upload upload) throws Rejected {
        if (upload.alone().filter(SubmittedFile::isArchive).map(SubmittedFile::content).orElse(null) instanceof Unopened archive) {
            throw Rejected.ungradable(archive.reason());
        }
        return new Choice(upload.files(), scope).found(limits);
    }

    SubmittedSources read(FileTree tree) throws IOException, Rejected {
        try (Inventory inventory = new Inventory(limits, scope, stored, false)) {
            return read(new Choice(inventory.of(_ -> tree), scope).found(limits));
        }
    }

    private SubmittedSources read(Choice.Found found, Upload upload, Inventory inventory) throws Rejected {
        SubmittedSources sources = read(found);
        List<Diagnostic> notes = new ArrayList<>(sources.notes());
        resources.flatMap(edits -> edits.in(upload.files(), found, inventory)).ifPresent(notes::add);
        return sources.noting(notes);
    }

    private SubmittedSources read(Choice.Found found) throws Rejected {
        if (found.sources().size() > limits.sources()) {
            throw Rejected.ungradable("the submission has %d Java source files; the limit is %d"
                    .formatted(found.sources().size(), limits.sources()));
        }
        List<SourceFile> files = new ArrayList<>(texts(paths(found.sources())));
        List<Diagnostic> notes = new ArrayList<>(found.notes());
        files.addAll(tests(found, files, notes));
        if (files.isEmpty()) {
            Rejected.ifAny(notes.stream().map(note -> Diagnostic.error(note.file(), note.message())).toList());
        }
        boolean mayHaveHelpers = found.root().isEmpty() && !found.tests().isEmpty() && !scope.classes().isEmpty();
        return SubmittedSources.of(mayHaveHelpers ? TestHelpers.separated(files, scope.tested()) : files, found.ignored())
                .noting(notes);
    }

    /** Tests have limits of their own, and one that cannot be read is left out, so that they never cost other points. */
    private List<SourceFile> tests(Choice.Found found, List<SourceFile> program, List<Diagnostic> notes) {
        List<SourceFile> tests = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        program.forEach(file -> taken.add(SubmissionPaths.folded(file.path())));
        int tried = 0;
        long chars = 0;
        for (Map.Entry<String, Source> test : found.tests().entrySet()) {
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
    private Map<String, Source> paths(List<Source> sources) throws Rejected {
        Map<String, Source> byPath = new TreeMap<>();
        Map<String, String> byFolded = new HashMap<>();
        List<Diagnostic> flaws = new ArrayList<>();
        for (Source source : sources.stream().sorted(Comparator.comparing(Source::path)).toList()) {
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

    private List<SourceFile> texts(Map<String, Source> byPath) throws Rejected {
        List<SourceFile> files = new ArrayList<>();
        List<Diagnostic> flaws = new ArrayList<>();
        long total = 0;
        for (Map.Entry<String, Source> source : byPath.entrySet()) {
            switch (source.getValue().file().content()) {
                case Text text -> {
                    total += text.sizeBytes();
                    files.add(SourceFile.of(source.getKey(), text.text().text()));
                }
                case Unopened(Cause cause, String reason) when cause != Cause.TOO_LARGE -> throw Rejected.ungradable(reason);
                default -> flaws.add(Diagnostic.error(source.getKey(), "is larger than %d KB; split it into several files"
                        .formatted(limits.sourceBytes() >> 10)));
            }
        }
        if (total > limits.totalBytes() + 1L) {
            throw Rejected.ungradable("the source files are larger than %d KB in total; remove the ones that are not needed"
                    .formatted(limits.totalBytes() >> 10));
        }
        Rejected.ifAny(flaws);
        return files;
    }
}
