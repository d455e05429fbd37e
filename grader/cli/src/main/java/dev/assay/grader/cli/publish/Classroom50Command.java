package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.publish.platform.Classroom50Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish classroom50}: practice for assignments of Classroom 50. */
@Command(
        name = "classroom50",
        description = {
            "Writes an autograder for Classroom 50, a folder a lab: copy it to CLASSROOM/autograders/ASSIGNMENT.",
            "Everybody can read it, so it runs the public tests only, a point each. That is practice; grade on your"
                    + " own side."
        },
        exitCodeList = {
            "0:written",
            "2:there is no such lab",
            "4:it cannot be written, or is too large for the platform"
        },
        footer = "  assay publish classroom50 raft-election --out my-classroom/autograders")
final class Classroom50Command extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Where the folder LAB goes.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        OutputFolder.asked(spec, out);
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        for (String id : LabNames.meant(labFolders, labIds)) {
            Path folder = out.resolve(id);
            new Classroom50Bundle(program).write(labFolders.lab(id), folder);
            terminal.out().println(folder);
        }
        return ExitCode.HOLDS;
    }
}
