package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.lab.LabManifest;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code assay labs}: which labs there are. */
@Command(
        name = "labs",
        description = "Lists the labs: id, title, and the parts with their points.",
        footerHeading = "%nExample:%n",
        footer = {"  assay labs", "  assay labs --labs my-labs"})
public final class LabsCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final Supplier<Installation> installation;

    @Mixin
    private HelpOption help;

    @Mixin
    private final LabPacks packs;

    public LabsCommand(Terminal terminal, Supplier<Installation> installation) {
        this.terminal = terminal;
        this.installation = installation;
        this.packs = new LabPacks(terminal);
    }

    @Override
    public Integer call() {
        LabFolders labFolders = packs.on(installation.get()).labFolders();
        for (String id : labFolders.ids()) {
            print(labFolders.lab(id).manifest());
        }
        return ExitCode.HOLDS;
    }

    private void print(LabManifest lab) {
        long open = lab.tests().stream().filter(test -> !test.isHidden()).count();
        terminal.out().println("%s  %s (version %s): %d public and %d hidden tests".formatted(
                lab.id(), lab.title(), lab.version(), open, lab.tests().size() - open));
        for (LabManifest.Part part : lab.parts()) {
            terminal.out().println("  %-3s %3d points  %s".formatted(part.id(), part.points() / 100, part.title()));
        }
    }
}
