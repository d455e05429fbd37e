package dev.assay.grader.course;

import dev.assay.grader.course.handins.ClassListFile;
import dev.assay.grader.io.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores class lists and lists of groups. Each import is a run, so it can be withdrawn. */
public final class ClassImport {
    private final ClassStore store;

    /** @param store stays open for as long as this is used */
    public ClassImport(ClassStore store) {
        this.store = store;
    }

    /**
     * Imports a list. Students that it no longer has stay in the store.
     *
     * @param labId the lab whose groups the file lists; empty if it is a class list
     * @return the keys of the accounts in the file
     * @throws UnusableDataException if it is no such list
     */
    public Set<String> read(Path file, String labId) throws IOException, UnusableDataException {
        List<Fact> facts = labId.isEmpty() ? ClassListFile.students(file) : ClassListFile.groups(file);
        store.history()
                .start(labId, source(file), Optional.empty(), facts, List.of())
                .finish(false);
        store.history().record(labId, setting(file), Sha256.hex(Files.readAllBytes(file)));
        return facts.stream().map(Fact::account).collect(Collectors.toSet());
    }

    /** Whether a file with this name and content was the last of its name to be imported. */
    public boolean isCurrent(Path file, String labId) throws IOException {
        return Files.isRegularFile(file)
                && store.history()
                        .setting(labId, setting(file))
                        .equals(Optional.of(Sha256.hex(Files.readAllBytes(file))));
    }

    /** How a run names the file or folder that it has read. */
    public static String source(Path file) {
        return file.toAbsolutePath().normalize().toString();
    }

    private static String setting(Path file) {
        return "imported " + file.getFileName();
    }
}
