package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.publish.program.InstallableProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code assay publish program}: Assay as an archive to unpack anywhere. */
@Command(
        name = "program",
        description = {
            "Package Assay itself for installation on another machine.",
            "It writes a .zip and a .tar.gz. The unpacked program needs a JDK 25 and no build step.",
            "The archives contain the compiled hidden tests, and the pages with solutions that `assay start` copies, so"
                    + " keep them from students. With --no-labs, they contain neither."
        },
        exitCodeList = {
            "0:The archives were written.",
            "2:This copy of Assay is an installed program and not a clone of the repository, or --out is not writable.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay publish program --out dist",
            "  assay publish program --no-labs --out dist",
            "  tar xf dist/assay-0.13.0.tar.gz && assay-0.13.0/bin/assay labs"
        })
final class PublishProgramCommand extends AssayCommand {
    private static final double MEGABYTE = 1e6;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Folder for assay-VERSION.zip and assay-VERSION.tar.gz.")
    private Path out;

    @Option(
            names = "--no-labs",
            description = "Leave out the built-in labs, for grading only your own lab packs. The archives are named"
                    + " assay-VERSION-no-labs.")
    private boolean omitsLabs;

    @Override
    public Integer call() throws IOException {
        OutputFolder.asked(spec, out);
        Installation built = installation.get();
        if (built.project().isEmpty()) {
            throw usage("an installed program cannot package itself; copy its folder, or run this command in a clone"
                    + " of the Assay repository");
        }
        InstallableProgram program = new InstallableProgram(built, !omitsLabs);
        Bundle files = program.bundle();
        Path zip = out.resolve(program.name() + ".zip");
        Path tar = out.resolve(program.name() + ".tar.gz");
        files.writeZip(zip, program.name());
        files.writeTarGz(tar, program.name());
        for (Path archive : List.of(zip, tar)) {
            terminal.out().println("%s (%.1f MB)".formatted(archive, Files.size(archive) / MEGABYTE));
        }
        return ExitCode.HOLDS;
    }
}
