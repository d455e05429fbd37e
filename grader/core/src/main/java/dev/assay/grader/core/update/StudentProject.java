package dev.assay.grader.core.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.CodeRule;
import dev.assay.grader.input.lab.Goal;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.SuppliedTests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project that a student works in, and the evidence of which of its files are still as they were published. */
public final class StudentProject {
    static final int MAX_BYTES = 256 << 20;

    private static final String TESTS = "src/test/java/";
    private static final int MAX_MANIFEST_BYTES = 4 << 20;
    private static final int RELEASED_DIGITS = 16;

    private final Path folder;
    private final Optional<Edition> edition;
    private final String lab;

    // The evidence for a project without an edition.
    private final SuppliedTests suppliedTests;
    private final Set<String> releasedFiles;

    /**
     * Opens a folder for which {@link #isProject} is true.
     *
     * @throws UpdateRefused if it cannot be updated
     */
    public StudentProject(Path folder) throws IOException, UpdateRefused {
        this.folder = folder;
        if (Files.isSymbolicLink(folder.resolve(Edition.HOME))) {
            throw new UpdateRefused("%s is a symbolic link; replace it with a copy of the folder"
                    .formatted(folder.resolve(Edition.HOME)));
        }
        edition = Edition.in(folder);
        lab = labOf(folder)
                .orElseThrow(() -> new UpdateRefused(
                        "cannot tell which lab %s is for; restore its folder .assay from the package that it came in"
                                .formatted(folder)));
        Path list = folder.resolve(Edition.HOME + "/labs/" + lab).resolve(SuppliedTests.FILE);
        suppliedTests = Files.exists(list) ? SuppliedTests.readList(list) : new SuppliedTests(Map.of());
        try (InputStream in = StudentProject.class.getResourceAsStream("released-files.txt")) {
            releasedFiles = new String(in.readAllBytes(), UTF_8).lines().collect(Collectors.toSet());
        }
    }

    /** Whether a folder is a student project of any release. */
    public static boolean isProject(Path folder) {
        return Files.isDirectory(folder.resolve(Edition.HOME + "/labs"));
    }

    /** The path of the page with a lab's solutions, which only a project from {@code assay start} has. */
    public static String spoilerPage(String labId) {
        return "handouts/%s-spoilers.html".formatted(labId);
    }

    /** The absolute path of the student project that a submission is, or in whose {@code src} it is. */
    public static Optional<Path> around(String submission) {
        Path start = submission.startsWith("git:")
                ? null
                : Path.of(submission).toAbsolutePath().normalize();
        return Stream.iterate(start, folder -> folder != null, Path::getParent)
                .filter(folder ->
                        (folder.equals(start) || start.startsWith(folder.resolve("src"))) && isProject(folder))
                .findFirst();
    }

    /**
     * Whether a submitted folder is a student project that has another version of the lab, other code rules, or lacks a public test. It
     * is false for any other submission, and does not notice changes to a handout or to the code of a test.
     */
    public static boolean isOutdated(Path submission, LabManifest current) {
        Path file = submission.resolve(Edition.HOME + "/labs/" + current.id()).resolve(Lab.MANIFEST);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || file.toFile().length() > MAX_MANIFEST_BYTES) {
            return false;
        }
        try {
            LabManifest own = LabManifest.read(file);
            Set<String> ids = own.tests().stream().map(LabManifest.Test::id).collect(Collectors.toSet());
            return !own.version().equals(current.version())
                    || !own.rules().stream()
                            .map(CodeRule::asAdvice)
                            .toList()
                            .equals(current.rules().stream()
                                    .map(CodeRule::asAdvice)
                                    .toList())
                    || !withoutPoints(own).equals(withoutPoints(current))
                    || current.tests().stream().anyMatch(test -> !test.isHidden() && !ids.contains(test.id()));
        } catch (InvalidLab damaged) {
            // An update replaces the damaged file too.
            return true;
        }
    }

    /** The goals that decide what {@code check} measures. */
    private static List<Goal> withoutPoints(LabManifest lab) {
        return lab.withPublicTests().goals().stream()
                .map(goal -> goal.withPoints(0))
                .toList();
    }

    /** The id of a project's lab. A project that was published with {@code --allow-own} contains a second lab. */
    static Optional<String> labOf(Path folder) throws IOException {
        Optional<Edition> edition = Edition.in(folder);
        if (edition.isPresent()) {
            return edition.map(Edition::lab);
        }
        try (Stream<Path> entries = Files.list(folder.resolve(Edition.HOME + "/labs"))) {
            List<Path> labs = entries.filter(Files::isDirectory).toList();
            return labs.stream()
                    .filter(lab -> labs.size() == 1 || Files.exists(lab.resolve(SuppliedTests.FILE)))
                    .map(lab -> lab.getFileName().toString())
                    .findFirst();
        }
    }

    /** The project's top folder. */
    public Path folder() {
        return folder;
    }

    /** The id of its lab. */
    public String lab() {
        return lab;
    }

    /** Empty if the project has no usable record of its files. */
    public Optional<Edition> edition() {
        return edition;
    }

    /** The paths that are known to have been published, whether or not the files still exist. */
    Set<String> publishedPaths() throws IOException {
        Set<String> paths = new TreeSet<>();
        edition.ifPresentOrElse(
                known -> paths.addAll(known.files().keySet()),
                () -> suppliedTests.checksums().keySet().forEach(path -> paths.add(TESTS + path)));
        // Assay loads every jar in these folders, so none of another edition may remain.
        for (String jars : List.of("lib", "box", "run", "junit")) {
            String prefix = Edition.HOME + "/" + jars + "/";
            if (Files.isDirectory(folder.resolve(prefix))) {
                try (Stream<Path> files = Files.list(folder.resolve(prefix))) {
                    files.map(file -> prefix + file.getFileName())
                            .filter(path -> path.endsWith(".jar"))
                            .forEach(paths::add);
                }
            }
        }
        return paths;
    }

    /** Whether there is proof that this content was published under this path. */
    boolean isUnedited(String path, byte[] content) {
        String digest = Edition.digest(content);
        if (edition.isPresent()) {
            return digest.equals(edition.get().files().get(path));
        }
        if (path.startsWith(TESTS)) {
            String test = path.substring(TESTS.length());
            return suppliedTests.contains(test) && !suppliedTests.isEdited(test, new String(content, UTF_8));
        }
        return releasedFiles.contains(
                Sha256.hex((path + "\n" + digest).getBytes(UTF_8)).substring(0, RELEASED_DIGITS));
    }

    /** A text file as it was published; empty if the project has no intact copy of it. */
    Optional<byte[]> original(String path) throws IOException {
        Optional<byte[]> archive = content(Edition.ORIGINALS);
        if (archive.isEmpty() || !isUnedited(Edition.ORIGINALS, archive.get())) {
            return Optional.empty();
        }
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve(Edition.ORIGINALS))) {
            return Files.exists(zip.getPath(path)) ? Optional.of(read(zip.getPath(path))) : Optional.empty();
        }
    }

    /** The present content of a file; empty if there is no such file. */
    Optional<byte[]> content(String path) throws IOException {
        Path file = folder.resolve(path);
        return Files.isRegularFile(file) ? Optional.of(read(file)) : Optional.empty();
    }

    /** Whether writing a file would follow a link, or replace a link, a folder, or a file in place of its folder. */
    boolean isBlocked(String path) {
        Path file = folder.resolve(path);
        for (Path part = file; !part.equals(folder); part = part.getParent()) {
            boolean isOrdinary = part.equals(file)
                    ? Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)
                    : Files.isDirectory(part, LinkOption.NOFOLLOW_LINKS);
            if (!isOrdinary && Files.exists(part, LinkOption.NOFOLLOW_LINKS)) {
                return true;
            }
        }
        return false;
    }

    /** Reads at most {@link #MAX_BYTES}. A larger file then matches no digest. */
    static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_BYTES);
        }
    }
}
