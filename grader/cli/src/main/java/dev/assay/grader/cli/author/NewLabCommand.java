package dev.assay.grader.cli.author;

import dev.assay.grader.authoring.importer.ProjectImport;
import dev.assay.grader.authoring.importer.read.ImportOptions;
import dev.assay.grader.authoring.scaffold.Example;
import dev.assay.grader.authoring.scaffold.NewLab;
import dev.assay.grader.authoring.scaffold.NewPack;
import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.core.pack.LabReplacement;
import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code assay new-lab}: begins a lab. */
@Command(
        name = "new-lab",
        description = {
            "Create a lab from a small working example, or from your own JUnit project.",
            "The example has a contract, tests, solutions, a skeleton and a handout, and passes `assay verify`."
                    + " Replace it piece by piece, and verify after each change. For a tutorial, see"
                    + " docs/tutorials/write-a-lab.md. An installed Assay has the manual in its share folder.",
            "With --from, the lab is made of an existing solution and its JUnit tests, and is verified at once. See"
                    + " docs/how-to/import-a-junit-project.md."
        },
        exitCodeList = {
            "0:The lab was created.",
            "1:The project cannot be imported, or the lab fails verification. The output says why.",
            "2:The id is invalid or already in use, or the folder is not writable.",
            "4:Internal error."
        },
        footer = {
            "  assay new-lab quorum --template cluster --dir my-labs   # in your own lab pack",
            "  assay verify quorum --labs my-labs",
            "  assay new-lab deque --from ../deque --dir my-labs --hidden \"*Grading*\"",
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

    @Mixin
    private ProjectOptions project;

    @Override
    public Integer call() {
        try {
            Optional<ImportOptions> imported = project.read();
            if (imported.isPresent()) {
                return importProject(imported.get());
            }
            NewLab lab = NewLab.of(installation.get(), id, Optional.ofNullable(title), Optional.ofNullable(pack));
            List<String> told = lab.write(template);
            told.forEach(terminal.out()::println);
            terminal.out().println();
            terminal.out().println(
                    "Next, run: assay verify %s%s".formatted(id, pack == null ? "" : " --labs " + Shell.ofUser().quote(pack)));
            return ExitCode.HOLDS;
        } catch (FileSystemException e) {
            String why = Optional.ofNullable(e.getReason()).orElse(e.getClass().getSimpleName());
            throw new ParameterException(
                    spec.commandLine(), "%s cannot be written: %s".formatted(e.getFile(), why), e);
        } catch (NewLab.Unfit | IOException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private int importProject(ImportOptions options) throws IOException, NewLab.Unfit {
        Installation program = installation.get();
        if (pack == null || program.root().equals(Optional.of(pack.toAbsolutePath().normalize()))) {
            throw usage("--from needs a lab pack outside Assay's repository; name a new or existing one with --dir");
        }
        if (spec.commandLine().getParseResult().hasMatchedOption("--template")) {
            throw usage("--from and --template both say what to start from; use only one of them");
        }
        LabReplacement.complete(pack);
        NewPack.check(pack);
        Path manifest = pack.resolve("labs").resolve(id).resolve(Lab.MANIFEST);
        Optional<LabManifest> existing = Optional.of(manifest)
                .filter(file -> LabManifest.isId(id) && Files.exists(file))
                .map(LabManifest::readHead)
                .filter(lab -> lab.has(Capability.IMPORTED_MATERIALS));
        if (existing.isPresent() != project.isUpdate()) {
            throw usage(project.isUpdate()
                    ? "--update: %s has no imported lab %s; remove the option".formatted(pack, id)
                    : ("%s already has the lab %s; add --update to import it again or to finish an interrupted import,"
                            + " or choose a different id").formatted(pack, id));
        }
        LabManifest start = existing.isPresent()
                ? existing.get()
                : ProjectImport.blank(id, NewLab.titleOfImported(id, Optional.ofNullable(title), pack));
        int exitCode = new ImportRun(program, terminal, processes, pack).run(options, start);
        if (exitCode == ExitCode.HOLDS) {
            terminal.out().printf(
                    Locale.ROOT, "%nNext, grade a submission: assay grade %s PATH --labs %s%n", id, Shell.ofUser().quote(pack));
        }
        return exitCode;
    }
}
