package dev.assay.grader.cli.course;

import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Decides a quiz's questions, so that students cannot generate their answer keys at home. It is derived from the course
 * key. Without one it is drawn at random, and kept with the quiz, because a second run must not replace the answer key
 * of sheets that have been handed out.
 *
 * @param unsaved the file for a secret that has just been drawn
 */
record QuizSecret(String value, Optional<Path> unsaved) {
    private static final String FILE = ".secret";
    private static final int BYTES = 16;

    /** The secret for the quiz in a folder, which need not exist yet. */
    static QuizSecret of(Optional<CourseKey> key, String labId, Path folder) throws IOException {
        if (key.isPresent()) {
            return new QuizSecret(Long.toHexString(key.get().rootSeed(labId + "/questions")), Optional.empty());
        }
        Path file = folder.resolve(FILE);
        String kept = Files.exists(file) ? new String(TextFile.bytes(file), StandardCharsets.UTF_8).strip() : "";
        // A full disk can leave the file empty or cut off.
        if (kept.length() == 2 * BYTES) {
            return new QuizSecret(kept, Optional.empty());
        }
        byte[] drawn = new byte[BYTES];
        new SecureRandom().nextBytes(drawn);
        return new QuizSecret(HexFormat.of().formatHex(drawn), Optional.of(file));
    }

    /** Call this once the quiz is written, because a folder with only this file would count as another user's. */
    void save() throws IOException {
        if (unsaved.isPresent()) {
            Readers.STAFF.write(unsaved.get(), (value + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
