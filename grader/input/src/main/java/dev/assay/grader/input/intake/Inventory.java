package dev.assay.grader.input.intake;

import dev.assay.grader.input.intake.FileRoles.Role;
import dev.assay.grader.input.intake.SubmittedFile.Cause;
import dev.assay.grader.input.intake.SubmittedFile.Content;
import dev.assay.grader.input.intake.SubmittedFile.Opened;
import dev.assay.grader.input.intake.SubmittedFile.Unopened;
import dev.assay.grader.input.io.UnpackedNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Does all reading of one upload. It lists every entry with its content, or with the reason why it was not opened. */
final class Inventory implements AutoCloseable {
    private static final int MAX_ARCHIVES = 20;
    private static final int MAX_ARCHIVE_DEPTH = 4;

    /** For an archive beside the sources of a commit, which a history reads again for every commit. */
    private static final int MAX_COMMITTED_BYTES = 16 << 20;

    private static final Pattern LIBRARY = Pattern.compile("(.*/)?(libs?|wrapper|dependency)/.*\\.jar");
    private static final Content NOT_WORK = new Unopened(Cause.NOT_WORK, "it belongs to a tool, a library or the lab");

    private final IntakeLimits limits;
    private final LabScope scope;
    private final StoredReadings stored;
    private final boolean isForAudit;
    private final UnpackBudget budget;
    private final IdentityHashMap<FileTree.Entry, FileTree> trees = new IdentityHashMap<>();
    private final List<FileTree> opened = new ArrayList<>();
    private final List<SubmittedFile> design = new ArrayList<>();
    private final List<SubmittedFile> namedLikeDesign = new ArrayList<>();
    private final List<SubmittedFile> unopenedFolders = new ArrayList<>();

    /** Each role has its own allowance, so that a folder full of data cannot keep the sources from being read. */
    private final Map<Role, FileReading> readings = new EnumMap<>(Role.class);

    private int archives;
    private boolean isLooseAnswer;

    /** Only an inventory for an audit has checksums, and reads the files that cannot be graded. */
    Inventory(IntakeLimits limits, LabScope scope, StoredReadings stored, boolean isForAudit) {
        this.stored = stored;
        this.limits = limits;
        this.scope = scope;
        this.isForAudit = isForAudit;
        this.budget = new UnpackBudget(limits);
    }

    UnpackBudget budget() {
        return budget;
    }

    /** Reads the tree that {@code upload} creates with this inventory's budget. */
    List<SubmittedFile> of(Function<UnpackBudget, FileTree> upload) throws IOException, Rejected {
        return list(upload.apply(budget), "", 0, Role.OTHER);
    }

    /** Reads an upload that is one file. If that is an archive, its name is not part of the places inside it. */
    SubmittedFile ofFile(Path path) throws IOException, Rejected {
        var part = new UploadList.Part(UnpackedNames.trimmed(UnpackedNames.of(path)), path.toRealPath());
        FileTree tree = new FolderTree(List.of(part), limits, budget);
        SubmittedFile file = read(tree, "", tree.entries().getFirst(), Role.OTHER);
        boolean isPacked = file.isArchive()
                || (Archives.isNamedLikeOne(part.name()) && !file.outline().isWhole());
        return summed(tree, isPacked ? file.with(open(tree, file, 0, Role.OTHER, limits.archiveBytes())) : file);
    }

    private List<SubmittedFile> list(FileTree tree, String archive, int depth, Role outer)
            throws IOException, Rejected {
        List<FileTree.Entry> entries = new ArrayList<>(tree.entries());
        FileRoles roles = FileRoles.of(entries, scope);
        entries.addAll(isForAudit || roles.projectFolders().isEmpty() ? tree.builtFiles() : List.of());
        // Only so many files are read, so those that are most likely the lab's come first.
        entries.sort(Comparator.comparing((FileTree.Entry entry) -> !SubmissionPaths.isSource(entry.path()))
                .thenComparing(entry -> !scope.isInPackageFolder(entry.path()))
                .thenComparing(entry -> SubmissionPaths.root(entry.path()).isEmpty())
                .thenComparing(FileTree.Entry::path));
        List<SubmittedFile> files = new ArrayList<>();
        entries.forEach(entry -> files.add(read(tree, archive, entry, roles.of(entry, outer))));
        boolean hasSources = files.stream().anyMatch(SubmittedFile::isSource);
        // Documents and jars come last, so that they cannot use up the limit on archives.
        files.sort(Comparator.comparing(file -> file.isArchive() && (!file.isEligible() || !isPlainArchive(file))));
        for (int i = 0; i < files.size(); i++) {
            files.set(i, summed(tree, files.get(i).with(unpacked(tree, files.get(i), depth + 1, hasSources))));
        }
        for (SubmittedFile file : files) {
            boolean isDesign = roles.isDesign(file.path());
            if (isDesign) {
                design.add(file);
            } else if (roles.isNamedLikeDesign(file.path())) {
                namedLikeDesign.add(file);
            }
            if (file.entry().kind() == FileTree.Kind.SKIPPED && (isDesign || ("/" + file.path()).contains("/."))) {
                unopenedFolders.add(file);
            }
        }
        return List.copyOf(files);
    }

    /** The files of the design answer, without those that editors and operating systems have added. */
    List<SubmittedFile> design() {
        return design.stream().filter(file -> !file.entry().isByproduct()).toList();
    }

    /** What markers get: the {@link #design}, and further files that its stored digest does not cover. */
    List<SubmittedFile> answer() {
        // An archive stands for itself only if no answer was found in it.
        Stream<SubmittedFile> named = namedLikeDesign.stream()
                .filter(file -> SubmittedFile.all(file.inside()).noneMatch(design::contains));
        return Stream.concat(
                        design.stream().filter(file -> !file.entry().isByproduct() || Documents.isDocument(file)),
                        named)
                .toList();
    }

    /** The skipped folders that may have some of an answer: hidden ones, and all in {@code src/design}. */
    List<SubmittedFile> unopenedFolders() {
        return unopenedFolders;
    }

    /** Takes all files of an upload as its design answer if they are one. */
    void takeLooseAnswer(List<SubmittedFile> files) {
        List<SubmittedFile> own =
                files.stream().filter(file -> !file.entry().isByproduct()).toList();
        isLooseAnswer = isForAudit && design.isEmpty() && Documents.areLooseAnswer(own, scope.lab());
        if (isLooseAnswer) {
            design.addAll(own);
        }
    }

    boolean isLooseAnswer() {
        return isLooseAnswer;
    }

    private static boolean isPlainArchive(SubmittedFile file) {
        return Archives.isNamedLikeOne(file.path()) && !file.path().endsWith(".jar");
    }

    private SubmittedFile read(FileTree tree, String archive, FileTree.Entry entry, Role role) {
        trees.put(entry, tree);
        Content content;
        if (role == Role.FOREIGN || (role == Role.SPARE && !isForAudit)) {
            content = NOT_WORK;
        } else if (!entry.hasBytes()) {
            content = new Unopened(Cause.UNREADABLE, "it is a link, a submodule, or a folder that cannot be listed");
        } else {
            content = readings.computeIfAbsent(role, _ -> new FileReading(limits, stored))
                    .of(tree, entry);
        }
        return new SubmittedFile(archive, entry, role == Role.SOURCE || role == Role.OTHER, "", content);
    }

    /** The content of a file, after opening it if it is an archive. */
    private Content unpacked(FileTree tree, SubmittedFile file, int depth, boolean hasSources) throws Rejected {
        // Git cannot show only the start of a large file, so it is tried as an archive if nothing else has sources.
        boolean isGuess = !hasSources && tree instanceof GitTree && file.isUnopened(Cause.TOO_LARGE);
        if (!file.isArchive() && !isGuess) {
            return file.content();
        }
        boolean isLibrary = file.path().endsWith(".jar") && (hasSources || !file.isEligible());
        if (isLibrary
                && (isForAudit
                        ? LIBRARY.matcher(file.path()).matches()
                        : file.path().contains("/"))) {
            return NOT_WORK;
        }
        Role role = isLibrary ? Role.FOREIGN : file.isEligible() ? Role.OTHER : Role.SPARE;
        int maxBytes = hasSources && tree instanceof GitTree ? MAX_COMMITTED_BYTES : limits.archiveBytes();
        Content content = open(tree, file, depth, role, maxBytes);
        return isGuess && content instanceof Unopened ? file.content() : content;
    }

    private Content open(FileTree tree, SubmittedFile file, int depth, Role role, int maxBytes) throws Rejected {
        if (depth > MAX_ARCHIVE_DEPTH || (depth > 0 && ++archives > MAX_ARCHIVES)) {
            String reason = "the submission has too many nested archives; submit the project folder itself";
            return new Unopened(Cause.ARCHIVE, reason);
        }
        try {
            Optional<SeekableByteChannel> channel = tree.open(file.entry(), maxBytes, budget);
            if (channel.isEmpty()) {
                String reason = "the archive is larger than %d MB; include only the project's source files"
                        .formatted(maxBytes >> 20);
                Cause cause = maxBytes < limits.archiveBytes() ? Cause.TOO_LARGE : Cause.ARCHIVE;
                return new Unopened(cause, reason);
            }
            String singleName = depth == 0
                    ? ""
                    : Archives.stem(file.entry().name()).orElse(file.entry().name());
            opened.add(Archives.open(channel.get(), singleName, limits, budget));
            return new Opened(list(opened.getLast(), depth == 0 ? "" : file.place() + "/", depth, role));
        } catch (IOException | Rejected e) {
            return new Unopened(Cause.ARCHIVE, Rejected.of(e).unlessUsage().getMessage());
        }
    }

    private SubmittedFile summed(FileTree tree, SubmittedFile file) {
        boolean hasBytes = file.entry().hasBytes() && !(file.content() instanceof Opened);
        String checksum;
        try {
            checksum = isForAudit && hasBytes ? tree.checksum(file.entry()) : "";
        } catch (IOException e) {
            checksum = Rejected.of(e).getMessage();
        }
        return new SubmittedFile(file.archive(), file.entry(), file.isEligible(), checksum, file.content());
    }

    /** The bytes of those readable files that fit within {@link IntakeReport#MAX_KEPT_BYTES}, by place. */
    SortedMap<String, byte[]> contents(List<SubmittedFile> files) {
        return contents(files, limits.sources(), IntakeReport.MAX_KEPT_BYTES);
    }

    /** The same with other limits. */
    SortedMap<String, byte[]> contents(List<SubmittedFile> files, int maxFiles, int maxBytes) {
        SortedMap<String, byte[]> kept = new TreeMap<>();
        int room = maxBytes;
        for (SubmittedFile file : files.subList(0, Math.min(files.size(), maxFiles))) {
            try {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                if (file.entry().hasBytes() && trees.get(file.entry()).copy(file.entry(), room, out)) {
                    kept.put(file.shown(), out.toByteArray());
                    room -= out.size();
                }
            } catch (IOException | Rejected e) {
                DiskFailure.throwIfCauseOf(e); // Otherwise the file's entry already says why it cannot be read.
            }
        }
        return kept;
    }

    @Override
    public void close() throws IOException {
        for (FileTree tree : opened) {
            tree.close();
        }
    }
}
