package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.publish.platform.Classroom50Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code assay publish classroom50}: practice for assignments of Classroom 50. */
@Command(
        name = "classroom50",
        sortOptions = false,
        description = {
            "Writes an autograder for Classroom 50, a folder a lab: copy it to CLASSROOM/autograders/ASSIGNMENT.",
            "Everybody can read it, so it runs the public tests only, a point each. That is practice; grade on your"
                    + " own side."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:written",
            "2:there is no such lab",
            "4:it cannot be written, or is too large for the platform"
        },
        footerHeading = "%nExample:%n",
        footer = "  assay publish classroom50 raft-election --out my-classroom/autograders")
public final class Classroom50Command implements Callable<Integer> {
    private final Terminal terminal;
    private final Supplier<Installation> installation;

    @Mixin
    private HelpOption help;

    @Mixin
    private final LabPacks packs;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Where the folder LAB goes.")
    private Path out;

    public Classroom50Command(Terminal terminal, Supplier<Installation> installation) {
        this.terminal = terminal;
        this.installation = installation;
        this.packs = new LabPacks(terminal);
    }

    @Override
    public Integer call() throws IOException {
        OutputFolder.asked(spec, out);
        Installation program = packs.on(installation.get());
        LabFolders labFolders = program.labFolders();
        for (String id : LabNames.meant(labFolders, labIds)) {
            Path folder = out.resolve(id);
            new Classroom50Bundle(program).write(labFolders.lab(id), folder);
            terminal.out().println(folder);
        }
        return ExitCode.HOLDS;
    }
}
