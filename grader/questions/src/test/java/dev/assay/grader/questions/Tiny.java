package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program of two files with the same six lines, and a lab with five public tests and a hidden one. */
final class Tiny {
    static final String SERVER = "tiny/Server.java";
    static final String CLIENT = "tiny/Client.java";
    static final List<String> LINES = List.of("adopt();", "save();", "arm();", "reply();", "count();", "trace();");
    private static final String SOURCE =
            "class Server {\n    void go() {\n        " + String.join("\n        ", LINES) + "\n    }\n}\n";
    static final SubmittedSources PROGRAM =
            SubmittedSources.of(List.of(SourceFile.of(CLIENT, SOURCE), SourceFile.of(SERVER, SOURCE)), List.of());

    static final LabManifest LAB = new LabManifest(
            "tiny", "Tiny", "1", "c", "tiny", "tiny.S", "c.S", 0, 1,
            List.of(new LabManifest.Part("A", "All", 100_00)),
            Stream.of("H1", "T1", "T2", "T3", "T4", "T5")
                    .map(id -> new LabManifest.Test(
                            id, "A", "Title of " + id + " " + (char) ('a' + id.charAt(1) - '1'),
                            id.startsWith("H") ? LabManifest.Visibility.HIDDEN : LabManifest.Visibility.PUBLIC,
                            id.startsWith("H") ? 100_00 : 0, 1, "", LabManifest.Feedback.HINT, List.of(), "c.T#" + id))
                    .toList());

    private Tiny() {}

    static ConsequenceReader reader() {
        return new ConsequenceReader(LAB);
    }

    static Mutant without(String file, String line) {
        int start = SOURCE.indexOf(line);
        return new Mutant(
                file, (int) SOURCE.substring(0, start).lines().count(), Mutant.Kind.STATEMENT_LEFT_OUT, start, line,
                "");
    }

    /** A change that these tests run, and no others. */
    static ExaminedChange examined(Mutant change, Outcome... outcomes) {
        Set<String> run = Stream.of(outcomes).map(Outcome::testId).collect(Collectors.toSet());
        return new ExaminedChange(
                change, List.of(outcomes),
                LAB.tests().stream().map(LabManifest.Test::id).filter(id -> !run.contains(id))
                        .collect(Collectors.toSet()),
                true);
    }

    /** A failure whose rule is that test's own. */
    static Outcome failure(String test, String sentence) {
        return failure(test, "rule of " + test, sentence);
    }

    static Outcome failure(String test, String rule, String sentence) {
        return new Outcome(test, Outcome.Status.FAILED, rule, sentence, "", 0, 0, 1, 1, "");
    }

    static Outcome pass(String test) {
        return new Outcome(test, Outcome.Status.PASSED, "", "", "", 0, -1, 1, 1, "");
    }
}
