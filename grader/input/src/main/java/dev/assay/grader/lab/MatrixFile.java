package dev.assay.grader.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.io.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A lab's saved kill matrix. Below the table, each row has a digest of its cells and its inputs, which shows whether the
 * row can be reused. The last line has a digest of the lab's sources, budget and all buggy solutions. Changes to Assay
 * itself are not covered.
 */
public final class MatrixFile {
    private static final String DIGEST_LABEL = "sources: ";
    private static final String ROW_LABEL = "flawed/";
    private static final int ROW_DIGEST_DIGITS = 16;

    /** The fields of lab.json and of its tests that cannot change whether a test passes. */
    private static final Set<String> IRRELEVANT_FIELDS =
            Set.of("title", "version", "skeletonFloor", "rules", "steps", "parts", "points", "hint", "feedback");

    /** A folder of another lab that a pom compiles into its own lab. */
    private static final Pattern BORROWED = Pattern.compile("dir=\"\\$\\{project\\.basedir}/(\\.\\./[^\"]+)\"");

    /** Comment lines, which can be edited without recomputing. Saved digests depend on exactly this pattern. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*(//.*|/\\*\\*(?s:.*?)\\*/)");

    /** How the file relates to the lab's sources. */
    public enum State {
        ABSENT,
        CURRENT,
        STALE,
        /** The file has no digest, as in releases before 0.5.0. */
        UNKNOWN
    }

    private final Path checkout;
    private final Path saved;
    private final String digestLine;

    /** The digests of each row's inputs, by the name of the buggy solution. */
    private final Map<String, String> inputs = new TreeMap<>();

    /**
     * Reads the sources. Do this before computing rows, so that an edit during the computation makes them stale.
     *
     * @param checkout the root of the lab's repository or pack
     * @param lab the lab's manifest, without overrides
     */
    public MatrixFile(Path checkout, LabManifest lab) throws IOException {
        this.checkout = checkout;
        saved = KillMatrix.file(checkout, lab.id());
        List<String> columns = lab.entries().stream()
                .filter(lab::canCostPoints)
                .map(LabManifest.Test::id)
                .toList();
        Path folder = checkout.resolve("labs").resolve(lab.id());
        SortedMap<String, String> digests = new TreeMap<>();
        add(digests, folder.resolve("src"));
        add(digests, saved.resolveSibling("reference/src"));
        String shared = digest(settings(folder) + columns + digests);
        for (Path solution : entries(saved.resolveSibling("flawed"))) {
            SortedMap<String, String> own = new TreeMap<>();
            add(own, solution);
            inputs.merge(solution.getFileName().toString().replaceFirst("\\.edit$", ""), shared + own, String::concat);
            digests.putAll(own);
        }
        digestLine = DIGEST_LABEL + digest(lab.fuelPerTest() + " " + columns + digests);
    }

    /** Replaces the file with a complete matrix. */
    public void write(KillMatrix matrix) throws IOException {
        StringBuilder text = new StringBuilder(matrix.text());
        matrix.killers()
                .forEach((name, tests) -> text.append(rowLine(name, tests)).append('\n'));
        Files.writeString(saved, text + digestLine + "\n");
    }

    /** Adds or replaces some rows. Writes nothing unless every other buggy solution has a current row. */
    public void update(KillMatrix some) throws IOException {
        Map<String, Set<String>> rows = currentRows();
        rows.putAll(some.killers());
        if (rows.keySet().equals(inputs.keySet())) {
            write(new KillMatrix(some.tests(), rows));
        }
    }

    /** The saved rows whose inputs have not changed. Files of releases before 0.6.0 have none. */
    public Map<String, Set<String>> currentRows() throws IOException {
        Map<String, Set<String>> rows = new TreeMap<>();
        if (Files.isRegularFile(saved)) {
            String text = new String(Files.readAllBytes(saved), UTF_8);
            List<String> lines = text.lines().toList();
            KillMatrix.read(text).ifPresent(matrix -> rows.putAll(matrix.killers()));
            rows.keySet().retainAll(inputs.keySet());
            rows.entrySet().removeIf(row -> !lines.contains(rowLine(row.getKey(), row.getValue())));
        }
        return rows;
    }

    /** Compares the file's digests with those of the sources. */
    public State state() throws IOException {
        if (!Files.isRegularFile(saved)) {
            return State.ABSENT;
        }
        List<String> lines = Files.readAllLines(saved, ISO_8859_1);
        if (lines.stream().noneMatch(line -> line.startsWith(DIGEST_LABEL))) {
            return State.UNKNOWN;
        }
        // A row whose name has a space cannot be read back, so only the last line covers it.
        long recorded = lines.stream()
                .filter(line -> line.matches(ROW_LABEL + "\\S+ \\S+"))
                .count();
        return lines.contains(digestLine) && currentRows().size() == recorded ? State.CURRENT : State.STALE;
    }

    /** Has two words, so that no release reads it as a row of the table. */
    private String rowLine(String name, Set<String> tests) {
        return ROW_LABEL + name + " "
                + digest(inputs.get(name) + new TreeSet<>(tests)).substring(0, ROW_DIGEST_DIGITS);
    }

    /** What rows depend on outside {@code src}: lab.json, libraries, Checkstyle's files and borrowed sources. */
    private String settings(Path folder) throws IOException {
        JsonObject manifest = JsonParser.parseString(
                        TextFile.read(folder.resolve(Lab.MANIFEST)).text())
                .getAsJsonObject();
        IRRELEVANT_FIELDS.forEach(manifest::remove);
        if (manifest.has("tests")) {
            manifest.getAsJsonArray("tests").forEach(test -> IRRELEVANT_FIELDS.forEach(test.getAsJsonObject()::remove));
        }
        String json = manifest.toString();
        SortedMap<String, String> digests = new TreeMap<>();
        for (Path entry : entries(folder)) {
            String name = entry.getFileName().toString();
            if (name.equals("pom.xml")) {
                Matcher borrowed = BORROWED.matcher(content(entry));
                while (borrowed.find()) {
                    add(digests, folder.resolve(borrowed.group(1)).normalize());
                }
            } else if (name.equals("lib") || name.endsWith(".xml") || json.contains("\"" + name + "/")) {
                add(digests, entry);
            }
        }
        return json + digests;
    }

    private static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(UTF_8));
    }

    private void add(SortedMap<String, String> digests, Path fileOrFolder) throws IOException {
        if (!Files.exists(fileOrFolder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(fileOrFolder)) {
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
