package dev.assay.grader.cli.author;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.scaffold.Example;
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
            "Create a new lab from a small working example.",
            "The example has a contract, tests, solutions, a skeleton and a handout, and passes `assay verify`."
                    + " Replace it piece by piece, and verify after each change. For a tutorial, see"
                    + " docs/tutorials/write-a-lab.md. An installed Assay has the manual in its share folder."
        },
        exitCodeList = {
            "0:The lab was created.",
            "2:The id is invalid or already in use, or the folder is not writable.",
            "4:Internal error."
        },
        footer = {
            "  assay new-lab gossip --template cluster --dir my-labs   # in your own lab pack",
            "  assay verify gossip --labs my-labs",
            "  assay new-lab lamport-clock                             # in a clone of Assay's repository"
        })
public final class NewLabCommand extends AssayCommand {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "The new lab's id, in lowercase letters, digits and hyphens, such as lamport-clock.")
    private String id;

    @Option(names = "--title", paramLabel = "TITLE", description = "The lab's title (default: derived from the id).")
    private String title;

    @Option(
            names = "--dir",
            paramLabel = "PACK",
            description = "Create the lab in this lab pack, which is a project outside the Assay repository. The pack"
                    + " is created if needed. Pass the pack to other commands with --labs.")
    private Path pack;

    @Option(
            names = "--template",
            paramLabel = "KIND",
            description = "The example to start from. `cluster` has nodes that exchange messages and crash. `service`"
                    + " has servers that share a database. `library` has a plain class, and is the default.")
    private Example template = Example.LIBRARY;

    @Override
    public Integer call() {
        try {
            NewLab lab = NewLab.of(installation.get(), id, Optional.ofNullable(title), Optional.ofNullable(pack));
            List<String> told = lab.write(template);
            told.forEach(terminal.out()::println);
            terminal.out().println();
            terminal.out().println(
                    "Next, run: assay verify %s%s".formatted(id, pack == null ? "" : " --labs " + quoted(pack)));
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
