package dev.assay.grader.cli.author;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.scaffold.NewLab;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code assay new-lab}: begins a lab. */
@Command(
        name = "new-lab",
        description = {
            "Begins a new lab with a small, complete example: contract, tests, solutions, skeleton, handout.",
            "`assay verify` proves it as it is. Replace it piece by piece, and verify as you go; CONTRIBUTING.md walks "
                    + "through the pieces."
        },
        exitCodeList = {
            "0:it is there",
            "2:the id is not valid, or is taken"
        },
        footer = {
            "  assay new-lab lamport-clock                       in this repository",
            "  assay new-lab lamport-clock --dir my-labs         in a project of your own, which it may begin",
            "  assay verify lamport-clock --labs my-labs"
        })
public final class NewLabCommand extends AssayCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "Small letters, digits and hyphens: raft-election.")
    private String id;

    @Option(names = "--title", paramLabel = "TITLE", description = "What people call it (default: made from the id).")
    private String title;

    @Option(
            names = "--dir",
            paramLabel = "PACK",
            description = "A project of your own, outside of this repository; --labs takes labs from there.")
    private Path pack;

    @Override
    public Integer call() {
        try {
            NewLab lab = NewLab.of(installation.get(), id, Optional.ofNullable(title), Optional.ofNullable(pack));
            List<String> told = lab.write();
            told.forEach(terminal.out()::println);
            terminal.out().println();
            terminal.out().println(
                    "assay verify %s%s   proves it".formatted(id, pack == null ? "" : " --labs " + quoted(pack)));
            return ExitCode.HOLDS;
        } catch (FileSystemException e) {
            String why = Optional.ofNullable(e.getReason()).orElse(e.getClass().getSimpleName());
            throw new ParameterException(
                    spec.commandLine(), "%s cannot be written: %s".formatted(e.getFile(), why), e);
        } catch (NewLab.Unfit | IOException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** As a shell takes it for one word. */
    private static String quoted(Path path) {
        return path.toString().contains(" ") ? "\"%s\"".formatted(path) : path.toString();
    }
}
