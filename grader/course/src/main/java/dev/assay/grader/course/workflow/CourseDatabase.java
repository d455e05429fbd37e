package dev.assay.grader.course.workflow;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Remembers beside the course file which grade database the course has at a place, so that a lost database is never
 * mistaken for one that does not exist yet.
 *
 * @param place see {@link ClassStore#open}
 */
public record CourseDatabase(CourseFile course, String place, Consumer<String> say) {
    /** Has a line {@code PLACE=ID} for each database. The place is a digest, because a URL may be a secret. */
    private static final String FILE = ".assay-databases";

    private static final String ANY = "any";

    /**
     * Checks the database before it is opened, and changes nothing.
     *
     * @throws StoreException if it is damaged, or is not the one that the course has used
     */
    public void check() throws IOException {
        Optional<String> id = StoreCheck.inspect(place);
        Map<String, String> known = read();
        String expected = known.get(key(place));
        if (expected != null) {
            if (!expected.equals(ANY) && !id.equals(Optional.of(expected))) {
                throw StoreCheck.lost(
                        place,
                        id.isEmpty()
                                ? "is missing or empty, although this course has used it"
                                : "is not the one that this course has used (to keep it anyway, delete %s)"
                                        .formatted(file()));
            }
        } else if (id.isEmpty() && (!known.isEmpty() || FeedbackFolder.exists(course))) {
            // Before version 0.5.0, feedback was the only sign of an update.
            String usual = course.store()
                    .orElse(course.file().resolveSibling("class.db").toString());
            if (known.isEmpty() || key(place).equals(key(usual))) {
                throw StoreCheck.lost(
                        place, "is missing or empty, although this course has had one; check --store and ASSAY_STORE");
            }
            say.accept(
                    "this grade database is new, so it lacks the corrections and attempts in the course's other one");
        }
    }

    /** Records the id of the open database, once that has recorded the course file. */
    public void remember(ClassStore store) throws IOException {
        write(store.id().orElseThrow());
    }

    /** Makes the course accept the next database at this place, including a new one. */
    public void forget() throws IOException {
        write(ANY);
    }

    private Path file() {
        return course.file().toAbsolutePath().normalize().resolveSibling(FILE);
    }

    /** Stays the same when the course folder moves or a password changes. */
    private String key(String where) {
        String name = where.matches("(jdbc|postgres|postgresql):.*")
                ? where.replaceAll("[?&](?!currentSchema=)[^&]*", "")
                : Place.name(file().getParent(), Path.of(where));
        return Sha256.hex(name.getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> known = new TreeMap<>();
        if (Files.exists(file())) {
            Files.readAllLines(file(), StandardCharsets.ISO_8859_1)
                    .forEach(line -> known.put(line.replaceFirst("=.*", ""), line.replaceFirst(".*=", "")));
        }
        return known;
    }

    private void write(String id) throws IOException {
        Map<String, String> known = read();
        if (id.equals(known.put(key(place), id))) {
            return;
        }
        if (!Files.isWritable(file().getParent())) {
            say.accept("%s cannot be written, so a lost grade database may go unnoticed".formatted(file()));
            return;
        }
        Path draft = file().resolveSibling(FILE + "." + UUID.randomUUID());
        try {
            Files.write(draft, known.entrySet().stream().map(Object::toString).toList());
            Files.move(draft, file(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
