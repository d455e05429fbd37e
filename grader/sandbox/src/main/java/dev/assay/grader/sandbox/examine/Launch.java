package dev.assay.grader.sandbox.examine;

import dev.assay.grader.sandbox.isolate.SandboxLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that a test process is started with. A process can only replace another if their launches are equal.
 *
 * @param readable the files that the process may read, as they were at its start
 * @param layers the layers of the sandbox around it
 */
record Launch(List<String> command, List<FileVersion> readable, Set<SandboxLayer> layers) {
    /** @param inode tells a file from one that has replaced it; empty where the file system has no such number */
    record FileVersion(Path path, long sizeBytes, FileTime modified, Optional<Object> inode) {}

    /** Throws {@link IOException} if one of the files is missing. */
    static Launch of(List<String> command, List<Path> readable, Collection<SandboxLayer> layers) throws IOException {
        List<FileVersion> versions = new ArrayList<>();
        for (Path path : readable) {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            versions.add(
                    new FileVersion(path, file.size(), file.lastModifiedTime(), Optional.ofNullable(file.fileKey())));
        }
        return new Launch(List.copyOf(command), List.copyOf(versions), Set.copyOf(layers));
    }
}
