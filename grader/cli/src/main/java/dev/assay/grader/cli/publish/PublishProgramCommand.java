package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.publish.Bundle;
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
            "Writes Assay as an archive to unpack anywhere, as .zip and as .tar.gz: it needs a JDK 25 and no build.",
            "It holds the hidden tests, as classes, so it is for instructors; solutions are not in it."
        },
        exitCodeList = {
            "0:written",
            "2:this is an installed program already, or DIR cannot be written to",
            "4:it cannot be written"
        },
        footer = {
            "  assay publish program --out dist",
            "  tar xf dist/assay-0.1.0.tar.gz && assay-0.1.0/bin/assay labs"
        })
final class PublishProgramCommand extends AssayCommand {
    private static final double MEGABYTE = 1e6;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Where assay-VERSION.zip and .tar.gz go.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        OutputFolder.asked(spec, out);
        Installation built = installation.get();
        if (built.project().isEmpty()) {
            throw usage("this is an installed program; copy its folder, or publish from the project's repository");
        }
        InstallableProgram program = new InstallableProgram(built);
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
