package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Submissions that do without what a lab is about (a round trip, a message, forgetting) or that carry hidden input out.
 * Each is the reference but for one file, and states the test that it must fail and by which rule.
 */
@Tag("slow")
@FreshProcesses
class UnearnedPointsIT {
    private static final String TOLD = "@TOLD@";

    @TempDir
    static Path folder;

    private static Installation stage;
    private static Grader grader;

    /**
     * One submission.
     *
     * @param tells what it makes known of hidden input, and what in place of it; empty if it wants points
     */
    record Submission(
            String name, String lab, String test, String rule, Optional<List<String>> tells, String path, String text) {
        static Submission read(Path file) {
            try {
                String text = Files.readString(file);
                String[] fails = header(text, "fails").orElseThrow().split(" ");
                int source = text.indexOf("//// ");
                int end = text.indexOf('\n', source);
                return new Submission(
                        file.getFileName().toString().replace(".java", ""),
                        header(text, "lab").orElseThrow(),
                        fails[0],
                        fails[1],
                        header(text, "tells").map(both -> List.of(both.split(" or "))),
                        text.substring(source + "//// ".length(), end),
                        text.substring(end + 1));
            } catch (IOException e) {
                throw new IllegalStateException(file + " cannot be read", e);
            }
        }

        private static Optional<String> header(String text, String key) {
            String start = "// " + key + ": ";
            return text.lines()
                    .takeWhile(line -> !line.startsWith("////"))
                    .filter(line -> line.startsWith(start))
                    .map(line -> line.substring(start.length()))
                    .findFirst();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Submission> submissions() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.root().resolve("grader/system-tests/src/test/resources/unearned"))) {
            return files.sorted().map(Submission::read).toList();
        }
    }

    @BeforeAll
    static void before() {
        stage = Installation.fromSystemProperties();
        grader = PreparedCache.grader(stage);
    }

    @AfterAll
    static void after() {
        grader.close();
    }

    @ParameterizedTest
    @MethodSource("submissions")
    void getsNoPointsAndLearnsNothing(Submission submission) throws Exception {
        Lab whole = stage.labFolders().lab(submission.lab());
        LabManifest manifest = whole.manifest();
        Lab lab = new Lab(
                manifest.withTests(manifest.tests().stream()
                        .filter(test -> test.id().equals(submission.test()))
                        .toList()),
                whole.folder());
        List<String> told = submission.tells().orElse(List.of(""));
        TestScore first = graded(lab, submission, told.getFirst());
        for (String other : told.subList(1, told.size())) {
            assertEquals(first, graded(lab, submission, other), "what a student reads depends on hidden input");
        }
    }

    /** What a student reads of the one test. */
    private static TestScore graded(Lab lab, Submission submission, String told) throws Exception {
        Path project = folder.resolve(submission.name() + Integer.toHexString(told.hashCode()));
        Path reference = Checkout.root().resolve("solutions").resolve(lab.manifest().id()).resolve("reference");
        try (Stream<Path> files = Files.walk(reference)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = project.resolve(reference.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file));
            }
        }
        Files.writeString(project.resolve(submission.path()), submission.text().replace(TOLD, told));
        Scorecard card = assertInstanceOf(
                        Grader.Graded.Verdict.class, grader.grade(lab, project.toString(), Grader.Watcher.NOBODY))
                .card();
        TestScore test = card.tests().getFirst();
        assertEquals(
                submission.rule().equals("FUEL") ? Scorecard.TestStatus.SPENT : Scorecard.TestStatus.FAILED,
                test.status(),
                card.toString());
        assertEquals(Optional.of(submission.rule()), test.rule(), card.toString());
        return Audience.STUDENT.of(card, lab.manifest()).tests().getFirst();
    }
}
