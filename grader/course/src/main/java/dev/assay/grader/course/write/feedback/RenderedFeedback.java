package dev.assay.grader.course.write.feedback;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An index of a feedback folder, which finds a student's files by the digest of their {@link FeedbackRecord}. */
public final class RenderedFeedback {
    private static final Gson JSON = new Gson();

    private final Path folder;
    private final Map<String, Entry> earlier;
    private final Map<String, Entry> current = new TreeMap<>();

    /** A {@link StudentFeedback} with the names and a checksum of its files. */
    private record Entry(String folder, String text, String cell, List<Boolean> areBare, Set<String> files, int sum) {}

    /** The last {@link #text} is ignored unless it is whole. */
    public RenderedFeedback(Path folder, String text) {
        this.folder = folder;
        String json = text.substring(text.indexOf(' ') + 1);
        earlier =
                text.startsWith(digest(json)) ? JSON.fromJson(json, new TypeToken<Map<String, Entry>>() {}) : Map.of();
    }

    /** Empty if the feedback has to be rendered, as it does if a file has been edited or deleted. */
    Optional<StudentFeedback> find(String recordDigest) {
        Entry entry = earlier.get(recordDigest);
        if (entry == null) {
            return Optional.empty();
        }
        Bundle files = new Bundle();
        try {
            for (String path : entry.files) {
                files.add(path, Files.readAllBytes(folder.resolve(entry.folder).resolve(path)));
            }
        } catch (IOException e) {
            return Optional.empty(); // Writing the file reports what is wrong with it.
        }
        return checksum(files) == entry.sum
                ? Optional.of(new StudentFeedback(entry.text, entry.cell, files, entry.areBare))
                : Optional.empty();
    }

    void add(String recordDigest, String place, StudentFeedback one) {
        Set<String> names = one.files().items().keySet();
        Entry entry = new Entry(place, one.standaloneText(), one.cell(), one.areBare(), names, checksum(one.files()));
        current.put(recordDigest, entry);
    }

    /** The index of what has been added, as one line. */
    public String text() {
        String json = JSON.toJson(current);
        return digest(json) + " " + json;
    }

    private static int checksum(Bundle files) {
        return Arrays.deepHashCode(
                files.items().values().stream().map(Bundle.Item::bytes).toArray());
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }
}
