package dev.assay.grader.course.similarity;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Stands in for JPlag, which is not ours to ship: says for any seven submissions what JPlag 6.0.0 has said about seven,
 * and fails with its words.
 */
final class RecordedJPlag {
    private static final int RECORDED = 7;

    private RecordedJPlag() {}

    /** Understands JPlag's command line as far as it is used. */
    public static void main(String[] arguments) throws IOException {
        List<String> words = List.of(arguments);
        Path result = Path.of(words.get(words.indexOf("-r") + 1));
        if (words.contains("-bc") && Files.exists(Path.of(words.get(words.indexOf("-bc") + 1), "Small.java"))) {
            fail("Basecode contains 3 token(s), which is below the minimum match length (9)!");
        }
        if (words.contains("--normalize") && Files.exists(Path.of(words.get(words.indexOf("-bc") + 1), "reject-normalize"))) {
            fail("Unknown option: '--normalize'");
        }
        try (Stream<Path> submissions = Files.list(Path.of(words.getLast()))) {
            long count = submissions.count();
            if (count < RECORDED) {
                fail(count == 2 ? "Not enough valid submissions! (found 0 valid submissions)" : "No space left on device");
            }
        }
        Files.createDirectories(result);
        try (InputStream csv = RecordedJPlag.class.getResourceAsStream("jplag/results.csv")) {
            Files.copy(csv, result.resolve("results.csv"));
        }
        try (InputStream overview = RecordedJPlag.class.getResourceAsStream("jplag/overview.json");
                OutputStream out = Files.newOutputStream(Path.of(result + ".zip"));
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("overview.json"));
            overview.transferTo(zip);
        }
    }

    private static void fail(String message) {
        System.err.println(message);
        System.exit(1);
    }
}
