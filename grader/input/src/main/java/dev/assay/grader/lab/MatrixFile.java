package dev.assay.grader.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.io.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A lab's saved kill matrix. Its last line has a digest of the lab's sources, budget and buggy solutions, which shows
 * whether it is current. Changes to Assay itself are not covered.
 *
 * @param checkout the root of the lab's repository or pack
 * @param lab the lab's manifest, without overrides
 */
public record MatrixFile(Path checkout, LabManifest lab) {
    private static final String DIGEST_LABEL = "sources: ";

    /** Javadoc and comments on lines of their own, which can be edited without minutes of recomputing. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*(//.*|/\\*\\*(?s:.*?)\\*/)");

    /** How the file relates to the lab's sources. */
    public enum State {
        ABSENT,
        CURRENT,
        STALE,
        /** The file has no digest, as in releases before 0.5.0. */
        UNKNOWN
    }

    /** Replaces the file with a matrix that was just computed. */
    public void write(KillMatrix matrix) throws IOException {
        Files.writeString(KillMatrix.file(checkout, lab.id()), matrix.text() + digestLine() + "\n");
    }

    /** Compares the file's digest with that of the sources. */
    public State state() throws IOException {
        Path file = KillMatrix.file(checkout, lab.id());
        if (!Files.isRegularFile(file)) {
            return State.ABSENT;
        }
        List<String> lines = Files.readAllLines(file, ISO_8859_1);
        if (lines.stream().noneMatch(line -> line.startsWith(DIGEST_LABEL))) {
            return State.UNKNOWN;
        }
        return lines.contains(digestLine()) ? State.CURRENT : State.STALE;
    }

    private String digestLine() throws IOException {
        Path solutions = checkout.resolve("solutions").resolve(lab.id());
        SortedMap<String, String> digests = new TreeMap<>();
        add(digests, checkout.resolve("labs").resolve(lab.id()).resolve("src"));
        add(digests, solutions.resolve("reference/src"));
        add(digests, solutions.resolve("flawed"));
        List<String> columns = lab.entries().stream()
                .filter(lab::canCostPoints)
                .map(LabManifest.Test::id)
                .toList();
        return DIGEST_LABEL + Sha256.hex((lab.fuelPerTest() + " " + columns + digests).getBytes(UTF_8));
    }

    private void add(SortedMap<String, String> digests, Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = checkout.relativize(file).toString().replace('\\', '/');
                if (!name.contains("/.")) {
                    digests.put(name, Sha256.hex(content(file).getBytes(ISO_8859_1)));
                }
            }
        }
    }

    private static String content(Path file) throws IOException {
        String text = Files.readString(file, ISO_8859_1).replace("\r\n", "\n");
        return file.toString().endsWith(".java")
                ? COMMENT.matcher(text).replaceAll("").replaceAll("\n+", "\n").strip()
                : text;
    }
}
