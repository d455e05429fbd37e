package dev.assay.grader.course.convert;

import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreDatabase;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.input.io.Readers;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The copies that conversions have made of a SQLite file. They are beside it, and their names start with its name. */
public final class Backups {
    private static final String INFIX = "-backup-schema-";

    private Backups() {}

    /**
     * The backups of the database at a place, including those that a killed conversion left unfinished. They keep the
     * data of students who were erased later. A server has none.
     */
    public static List<Path> of(String place) throws IOException {
        Optional<Path> file = ClassStore.fileOf(place).map(Path::toAbsolutePath);
        if (file.isEmpty()) {
            return List.of();
        }
        String prefix = file.get().getFileName() + INFIX;
        try (Stream<Path> siblings = Files.list(file.get().getParent())) {
            return siblings.filter(one -> one.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    /** Copies the committed state of a SQLite database, including its log, and never replaces an earlier backup. */
    static Path write(StoreDatabase database, int version) {
        String name = database.file().orElseThrow() + INFIX + version;
        Path backup = Path.of(name);
        for (int number = 2; Files.exists(backup); number++) {
            backup = Path.of(name + "-" + number);
        }
        Path draft = Path.of(name + ".unfinished");
        try {
            try {
                Files.deleteIfExists(draft);
                Readers.STAFF.createIfMissing(draft);
                database.updateAside("vacuum into ?", draft.toString());
                try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                return Files.move(draft, backup, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException | StoreException e) {
            throw new StoreException(
                    "the grade database was not converted, because its backup %s cannot be written: %s"
                            .formatted(backup, e.getMessage()),
                    e);
        }
    }
}
