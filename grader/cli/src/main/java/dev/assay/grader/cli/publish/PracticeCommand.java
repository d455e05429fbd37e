package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.ProgramFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish practice}: a lab pack that students may read. */
@Command(
        name = "practice",
        description = {
            "Build a lab pack without hidden tests or solutions, for a student's pipeline.",
            "Run its tests with `assay grade LAB . --labs DIR --public`. Like its student package, the pack for"
                    + " raft-key-value includes the compiled solution to raft-log."
        },
        exitCodeList = {
            "0:The pack was written.",
            "2:The lab does not exist, is held back or has no public tests, or the output folder has other files.",
            "4:A lab is invalid, or a file could not be written."
        },
        footer = "  assay publish practice cart --labs pack --out practice")
final class PracticeCommand extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "1..*", description = "Lab ids.")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "The pack's folder. Labs that were published there earlier are removed.")
    private Path out;

    @Mixin
    private OverridesOption overrides;

    @Override
    public Integer call() throws IOException {
        PublishedFolder folder = new PublishedFolder(out, ".practice-pack");
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
        Bundle program = new Bundle();
        Map<String, Lab> assigned =
                overrides.labsForStudents(program(), labIds.stream().distinct().toList(), terminal);
        if (assigned.values().stream().map(Lab::folder).distinct().count() < assigned.size()) {
            throw usage(
                    "a pack holds each lab once; publish %s with a separate --out each".formatted(assigned.keySet()));
        }
        for (Lab lab : assigned.values()) {
            String id = announced(lab).manifest().id();
            if (lab.withPublicTests().manifest().entries().isEmpty()) {
                throw usage("%s has no public tests to practice with; make at least one test public".formatted(id));
            }
            new ProgramFiles(program, "").addPublic(program(), lab);
        }
        // Most Java projects ignore jars.
        Bundle pack = new Bundle().add(".gitignore", "!*.jar\n");
        program.items().forEach((path, item) -> pack.add(path.substring("labs/".length()), item.bytes()));
        folder.write(pack);
        terminal.out().println(out);
        terminal.say("to run its tests, pass `--labs %s --public` to `assay grade`"
                .formatted(Shell.ofUser().quote(out)));
        return ExitCode.HOLDS;
    }
}
