package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.intake.DiskFailure;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.io.UnpackedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which of the files that somebody has handed in together are the submission: a project in a folder or an
 * archive, or else sources that lie there one by one. Where several could be it, those with Java sources in them count,
 * the latest last.
 */
final class SubmissionChoice {
    private static final Comparator<DownloadFile> LATEST_LAST =
            Comparator.comparingLong(DownloadFile::number).thenComparing(DownloadFile::name, FileNames.NATURAL_ORDER);

    private final TemporaryFolder folder;
    private final Remarks remarks;

    /** @param folder where sources that lie about are put together */
    SubmissionChoice(TemporaryFolder folder, Remarks remarks) {
        this.folder = folder;
        this.remarks = remarks;
    }

    /**
     * What is to be graded.
     *
     * @param together what one student has handed in at one time, at least one file
     * @return at least one path, the latest last
     */
    List<String> of(List<DownloadFile> together) throws IOException {
        List<DownloadFile> files = new ArrayList<>();
        for (DownloadFile upload : together) {
            files.addAll(opened(upload));
        }
        if (files.size() == 1) {
            files.addAll(withRenamedSources(files.removeFirst()));
        }
        files.sort(LATEST_LAST);
        List<DownloadFile> projects =
                files.stream().filter(SubmissionChoice::isProject).toList();
        List<DownloadFile> sources = files.stream()
                .filter(one -> FileNames.isSource(one.name()) && !isProject(one))
                .toList();
        List<DownloadFile> chosen = files.size() < 2
                ? projects
                : projects.stream().filter(SubmissionChoice::hasSources).toList();
        if (chosen.isEmpty() && sources.isEmpty()) {
            List<DownloadFile> byContent = files.stream().filter(one -> !isProject(one) && hasSources(one)).toList();
            chosen = byContent.isEmpty() ? projects : byContent;
        }
        if (chosen.isEmpty()) {
            return List.of(putTogether(sources.isEmpty() ? files : sources).toString());
        }
        for (DownloadFile file : files) {
            if (!chosen.contains(file) && !file.name().equals(DownloadFile.BY_PLATFORM)) {
                remarks.say(UnpackedNames.of(file.path()),
                        "skipped, because another file from the same student is the submission");
            }
        }
        if (chosen.size() > 1 && chosen.getFirst().number() == chosen.getLast().number()) {
            remarks.say("%s submitted %d projects without timestamps; %s counts as the latest".formatted(
                    Identifier.parse(chosen.getLast().student().id()).value(), chosen.size(), chosen.getLast().name()));
        }
        List<String> paths = new ArrayList<>();
        for (DownloadFile one : chosen) {
            paths.add(readable(one.path()).toString());
        }
        return paths;
    }

    /** The files of a flat folder that has a source only under a name such as {@code Node (2).java}; else the upload. */
    private static List<DownloadFile> withRenamedSources(DownloadFile upload) throws IOException {
        Path path = upload.path();
        if (!Files.isDirectory(path) || !Files.isReadable(path) || Files.exists(path.resolve(".git"))) {
            return List.of(upload);
        }
        List<Path> inside = DownloadFolder.entries(path);
        List<String> names = inside.stream().map(UnpackedNames::of).toList();
        boolean isFlat = names.stream().noneMatch(FileNames::isArchive)
                && inside.stream().allMatch(one -> Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(one));
        List<String> originals = names.stream().filter(FileNames::isSource).map(FileNames::original).toList();
        boolean hasDuplicates = originals.stream().distinct().count() < originals.size();
        return isFlat && !hasDuplicates && !names.containsAll(originals) ? partsOf(upload, inside) : List.of(upload);
    }

    /** A file name that is not valid UTF-8, as some unzip programs write it, cannot be passed on as text. */
    private Path readable(Path path) throws IOException {
        if (path.toString().indexOf('\uFFFD') < 0) {
            return path;
        }
        Path copy = folder.folder().resolve(UnpackedNames.of(path).replace('\uFFFD', '_'));
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.toList()) {
                folder.write(() -> Files.copy(file, copy.resolve(path.relativize(file)), LinkOption.NOFOLLOW_LINKS));
            }
        }
        return copy;
    }

    private static boolean isProject(DownloadFile upload) {
        return Files.isDirectory(upload.path()) || FileNames.isArchive(UnpackedNames.of(upload.path()));
    }

    private static boolean hasSources(DownloadFile upload) {
        try {
            return new Intake().holdsSources(upload.path().toString());
        } catch (RuntimeException | Error failure) {
            DiskFailure.throwIfCauseOf(failure);
            return true; // Grading meets the same failure, and reports it for this submission alone.
        }
    }

    /** A folder in which archives lie and no sources is how platforms pack what was handed in. */
    static List<DownloadFile> opened(DownloadFile upload) throws IOException {
        // What cannot be read stays as it is: whoever takes it in says so, and goes on with the others.
        if (!Files.isDirectory(upload.path()) || !Files.isReadable(upload.path())) {
            return List.of(upload);
        }
        List<Path> inside = DownloadFolder.entries(upload.path());
        boolean hasArchive = inside.stream()
                // A link could lead to somebody else's.
                .anyMatch(one -> FileNames.isArchive(UnpackedNames.of(one)) && !Files.isSymbolicLink(one));
        boolean hasSources = inside.stream()
                .anyMatch(one -> Files.isDirectory(one) || FileNames.isSource(UnpackedNames.of(one)));
        return hasSources || !hasArchive ? List.of(upload) : partsOf(upload, inside);
    }

    private static List<DownloadFile> partsOf(DownloadFile upload, List<Path> inside) {
        return inside.stream()
                .filter(one -> !Files.isSymbolicLink(one))
                .map(one -> new DownloadFile(upload.student(), one, UnpackedNames.of(one), upload.submittedAt(), upload.number()))
                .toList();
    }

    /**
     * A folder with these files under the names that the student gave them; of two with one name the later one. What is
     * no source is there by name only, so that the student is told that it is none.
     */
    private Path putTogether(List<DownloadFile> files) throws IOException {
        Path target = folder.folder();
        UnpackedNames names = new UnpackedNames(target);
        for (DownloadFile file : files) {
            String name = FileNames.original(file.name().isEmpty() ? "text.html" : file.name());
            folder.write(() -> {
                Path copy = names.place(name.replaceAll("[/\\\\]", "_"));
                Files.deleteIfExists(copy);
                if (FileNames.isSource(name)) {
                    Files.copy(file.path(), copy, LinkOption.NOFOLLOW_LINKS);
                } else {
                    Files.createFile(copy);
                }
            });
        }
        return target;
    }
}
