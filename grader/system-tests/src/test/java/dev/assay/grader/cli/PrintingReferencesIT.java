package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.reports.ScoreJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reference solution that prints in its methods and loops loses no point without being told why. */
@FreshProcesses
class PrintingReferencesIT {
    /** Each commit tries one of these. */
    private static final List<String> LABS =
            List.of("consistent-hashing", "rate-limiter", "raft-election", "leaderboard");

    private static final Pattern METHOD_OR_LOOP =
            Pattern.compile("(?m)^ +(for|while|public|private|static) (?!.*\\b(record|switch|new)\\b).*\\) \\{$");

    @TempDir
    Path folder;

    @Test
    void everyFailureMentionsPrintingAndNoHiddenOneNamesTheLine() throws Exception {
        String lab = LABS.get(Rotation.turn() % LABS.size());
        Path reference = Checkout.root().resolve("solutions/" + lab + "/reference");
        long prints = 0;
        try (Stream<Path> files = Files.walk(reference)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".java")).toList()) {
                Path copy = folder.resolve("project").resolve(reference.relativize(file));
                Files.createDirectories(copy.getParent());
                var places = METHOD_OR_LOOP.matcher(Files.readString(file));
                prints += places.results().count();
                Files.writeString(copy, places.replaceAll("$0 System.out.println(\"at \" + Math.abs(1));"));
            }
        }
        assertTrue(prints > 10, "too few places were found");

        Program.Result result = new Program(folder).runWithoutTraining("grade", lab, "project");

        assertEquals(0, result.exitCode(), result.out() + result.err());
        Scorecard card = ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
        var failed = card.tests().stream()
                .filter(test -> test.hasFailed() && !test.isStretchGoal())
                .toList();
        assertTrue(card.score() == card.max() || !failed.isEmpty(), result.out());
        for (Scorecard.TestScore test : failed) {
            String message = test.message().orElse("");
            assertTrue(message.contains("Printing and logging count toward this limit"), test.toString());
            assertEquals(!test.isHidden(), message.contains("Your code prints at "), message);
        }
    }
}
