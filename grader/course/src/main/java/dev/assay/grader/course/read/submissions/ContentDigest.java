package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.input.intake.IgnoredNames;
import dev.assay.grader.input.intake.IntakeLimits;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Tells whether submissions have changed, much faster than reading them. It depends on contents and relative names, not
 * on modification times or on where the files are.
 */
public final class ContentDigest {
    /** Other files count by name and size in {@link #of(Path)}, whose results are stored. */
    private static final Pattern READ = Pattern.compile("(?i).*\\.(?:java[. ]*|txt|csv|tsv|yml)");

    private static final int MAX_DEPTH = 64;
    private static final int MAX_CLONE_DEPTH = 6;

    private final MessageDigest digest = Sha256.newDigest();
    private final byte[] buffer = new byte[1 << 16];

    /** The digests of the files that usually matter, and of the others that the intake may take: small ones, and hidden archives. */
    public record Both(String files, String others) {}

    private ContentDigest() {}

    /**
     * The digests of a download, or of a roster with all its uploads.
     *
     * @throws UnusableDataException if it is named like a roster but is none
     */
    public static Both of(Path place) throws IOException, UnusableDataException {
        ContentDigest main = new ContentDigest();
        ContentDigest others = new ContentDigest();
        if (DelimitedTable.isNamedLikeOne(place)) {
            DelimitedTable table = Roster.headed(place);
            walk(TableFile.of(place).file(), 0, false, Optional.of(main), Optional.empty());
            Roster.uploads(place, table).forEach(path -> walk(path, 0, false, Optional.of(main), Optional.of(others)));
            Roster.enclosingRepositories(place, table)
                    .forEach(path -> walk(path, 0, false, Optional.of(main), Optional.empty()));
        } else {
            List<Path> paths = files(place);
            for (int i = 0; i < paths.size(); i++) {
                walk(paths.get(i), 0, false, Optional.of(main), i == 0 ? Optional.of(others) : Optional.empty());
            }
        }
        return new Both(
                HexFormat.of().formatHex(main.digest.digest()), HexFormat.of().formatHex(others.digest.digest()));
    }

    /**
     * A digest of the names of the git objects and packs in all clones. It changes when a commit is fetched by its id,
     * which {@link #of(Path)} cannot see.
     *
     * @throws UnusableDataException if it is named like a submission list but is none
     */
    public static String ofGitObjects(Path place) throws IOException, UnusableDataException {
        List<Path> paths = files(place);
        if (DelimitedTable.isNamedLikeOne(place)) {
            paths.addAll(Roster.enclosingRepositories(place, Roster.headed(place)));
        }
        ContentDigest objects = new ContentDigest();
        paths.forEach(path -> objects.addObjects(path, 0));
        return HexFormat.of().formatHex(objects.digest.digest());
    }

    private void addObjects(Path folder, int depth) {
        Path git = Files.exists(folder.resolve(".git")) ? folder.resolve(".git") : folder;
        try {
            if (Files.isDirectory(git.resolve("objects")) && Files.exists(git.resolve("HEAD"))) {
                try (Stream<Path> files = Files.walk(git.resolve("objects"))) {
                    files.map(file -> git.relativize(file).toString()).sorted().forEach(this::add);
                }
            } else if (depth < MAX_CLONE_DEPTH && attributes(folder, depth).isDirectory()) {
                DownloadFolder.entries(folder).forEach(entry -> addObjects(entry, depth + 1));
            }
        } catch (IOException | UncheckedIOException e) {
            // Reading the submissions reports what is wrong with this one.
            add(e.getClass().getName());
        }
    }

    /** The download or submission list itself, and then the files and folders with its uploads. */
    public static List<Path> files(Path place) throws IOException, UnusableDataException {
        List<Path> paths = new ArrayList<>(List.of(TableFile.of(place).file()));
        Matcher part = ClassArchive.PART.matcher(String.valueOf(place.getFileName()));
        if (DelimitedTable.isNamedLikeOne(place)) {
            paths.addAll(Roster.uploads(place));
        } else if (part.matches()) {
            DownloadFolder.entries(place.toAbsolutePath().getParent()).stream()
                    .filter(other -> other.getFileName().toString().startsWith(part.group(1)))
                    .forEach(paths::add);
        }
        return paths;
    }

    /** Adds a file or folder to those of the two digests that cover it. */
    private static void walk(
            Path path, int depth, boolean isGitData, Optional<ContentDigest> main, Optional<ContentDigest> others) {
        String name = String.valueOf(path.getFileName());
        Optional<ContentDigest> othersBelow = others;
        try {
            BasicFileAttributes file = attributes(path, depth);
            if (file.isDirectory() && depth < MAX_DEPTH) {
                boolean isSearched =
                        (depth == 0 || !IgnoredNames.isFolder(name)) && !Files.isDirectory(path.resolve("refs"));
                othersBelow = isSearched ? others : Optional.empty();
                if (main.isPresent() || othersBelow.isPresent()) {
                    walkFolder(path, depth, isGitData, main, othersBelow);
                }
                return;
            }
            if (file.isRegularFile()
                    && (isGitData || depth == 0 || READ.matcher(name).matches() || FileNames.isArchive(path))) {
                main.ifPresent(digest -> digest.addFile(path));
            } else {
                main.ifPresent(digest -> digest.add(Long.toString(file.size())));
            }
            boolean isOther = name.startsWith(".")
                    ? name.equals(".java") || (FileNames.isArchive(name) && !name.startsWith("._"))
                    : file.size() <= IntakeLimits.STANDARD.sourceBytes()
                            && !READ.matcher(name).matches()
                            && !FileNames.isArchive(name)
                            && !name.endsWith(".class");
            others.filter(_ -> file.isRegularFile() && isOther).ifPresent(digest -> digest.addFile(path));
        } catch (IOException e) {
            // Grading reports what is wrong with this one submission.
            Stream.concat(main.stream(), othersBelow.stream())
                    .forEach(digest -> digest.add(e.getClass().getName()));
        }
    }

    /** The instructor may link to a student's folder, but links inside a submission are never followed. */
    private static BasicFileAttributes attributes(Path path, int depth) throws IOException {
        return depth <= 1
                ? Files.readAttributes(path, BasicFileAttributes.class)
                : Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    private static void walkFolder(
            Path folder, int depth, boolean isGitData, Optional<ContentDigest> main, Optional<ContentDigest> others)
            throws IOException {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(folder)) {
            entries = listed.sorted(Comparator.comparing(Path::toString)).toList();
        }
        boolean isRepository =
                Stream.of("HEAD", "objects", "refs").map(folder::resolve).allMatch(entries::contains);
        for (Path entry : entries) {
            String name = entry.getFileName().toString();
            Optional<ContentDigest> mainBelow = main.filter(_ -> isRepository
                    ? List.of("HEAD", "refs", "packed-refs", "reftable", "shallow")
                            .contains(name)
                    : !name.startsWith(".") || name.equals(".git"));
            mainBelow.ifPresent(digest -> digest.add(depth + " " + name));
            walk(entry, depth + 1, isGitData || isRepository, mainBelow, others);
        }
    }

    private void addFile(Path file) {
        if (file.toString().endsWith(".zip")) {
            try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
                zip.stream().forEach(entry -> add(entry.getName() + " " + entry.getSize() + " " + entry.getCrc()));
                return;
            } catch (ZipException | IllegalArgumentException damaged) {
                add("not a zip");
            } catch (IOException e) {
                add(e.getClass().getName());
                return;
            }
        }
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
            }
        } catch (IOException e) {
            add(e.getClass().getName());
        }
    }

    private void add(String text) {
        digest.update(("\0" + text + "\0").getBytes(StandardCharsets.UTF_8));
    }

    /** Whether a path is gone, or only empty folders and hidden files are left of it. */
    public static boolean isEmpty(Path path) throws IOException {
        if (!Files.isDirectory(path) || !Files.isReadable(path)) {
            return !Files.exists(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.filter(
                            one -> !one.getFileName().toString().startsWith("."))
                    .toList()) {
                if (Files.isSymbolicLink(entry) || !isEmpty(entry)) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Whether a folder or roster has a git repository among its uploads.
     *
     * @throws UnusableDataException if it is named like a roster but is none
     */
    public static boolean hasRepositories(Path place) throws IOException, UnusableDataException {
        boolean isRoster = DelimitedTable.isNamedLikeOne(place);
        if (!isRoster && !Files.isDirectory(place)) {
            return false;
        }
        return (isRoster ? Roster.uploads(place) : DownloadFolder.entries(place))
                .stream().anyMatch(upload -> Files.isDirectory(upload.resolve(".git")));
    }

    /** The digest of a worksheet. It ignores grades and comments, which an export fills in. */
    public static String of(MoodleWorksheet worksheet) {
        return Sha256.hex(worksheet.participants().stream()
                .map(row -> List.of(
                                row.number(),
                                row.name(),
                                row.email(),
                                row.state().name(),
                                row.group(),
                                row.submittedAt(),
                                row.due(),
                                row.extension())
                        .toString())
                .sorted()
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }
}
