package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.pack.Overlay;
import dev.assay.grader.report.TerminalCard;
import dev.assay.grader.report.TraceText;
import dev.assay.grader.trace.FailedRun;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Keeps the README's replay equal to the one that Assay prints. */
class ReadmeIT {
    @Test
    void theReplayIsCurrent() throws Exception {
        Installation program = Installation.fromSystemProperties();
        Examiner examiner = Examiner.on(program, PreparedCache.existing(), _ -> {});
        Overlay buggy = Overlay.flawed(Checkout.root(), "raft-election", "NoPersistOnGrant");
        try (Compiler compiler = PreparedCache.compiler();
                LabRuns runs = new LabRuns(program, "raft-election", compiler, examiner)) {
            ExaminationResult result = runs.run(
                            buggy.submission(),
                            List.of(runs.lab().manifest().test("P6").orElseThrow()))
                    .orElseThrow();
            FailedRun run = assertInstanceOf(ExaminationResult.Outcomes.class, result)
                    .outcomes()
                    .getFirst()
                    .trace()
                    .orElseThrow();
            String block = "```text\n%s\n\n%s```"
                    .formatted(
                            run.verdict().message(), TraceText.render(run, new TerminalCard.Style(false, 100, false)));
            assertTrue(
                    Files.readString(Checkout.root().resolve("README.md")).contains(block),
                    "README.md must have this block:\n" + block);
        }
    }
}
