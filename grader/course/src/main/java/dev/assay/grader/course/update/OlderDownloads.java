package dev.assay.grader.course.update;

import dev.assay.grader.course.model.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a download that a colleague has superseded. Reading it again would make its attempts the latest ones.
 *
 * @param name of the download in the course file
 */
record OlderDownloads(Gradebook book, String labId, Path courseFile, String name) {
    /**
     * Whether files with this digest were read before a different download. They are new if they have replaced the
     * latest download in this course folder, because a student may have gone back to earlier code.
     */
    boolean isSuperseded(String digest) throws IOException {
        List<String> read = book.ledger().runs(labId).stream()
                .filter(run ->
                        run.is(Source.Role.DOWNLOAD) && run.source().name().equals(name))
                .map(run -> run.source().digests().files())
                .filter(files -> !files.isEmpty())
                .toList();
        boolean isOlder = read.contains(digest) && !read.getLast().equals(digest);
        return isOlder && !book.history().setting(labId, setting()).equals(Optional.of(read.getLast()));
    }

    /** Records that this course folder has the latest download, whose files have this digest. */
    void recordLatest(String digest) throws IOException {
        book.history().record(labId, setting(), digest);
    }

    /** The file key separates folders that have the same path on different machines. */
    private String setting() throws IOException {
        Path folder = courseFile.toAbsolutePath().getParent().toRealPath();
        Object key = Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
        return "download in " + CourseFolder.digest(folder + " " + key + " " + name);
    }
}
