package dev.assay.grader.publish.platform;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.ProgramFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The built program as it lies in a package, and {@code assay}, which starts it on a platform. */
final class BuiltProgram {
    /** Where it goes in every package. */
    static final String FOLDER = "assay/";

    private final Installation installation;

    BuiltProgram(Installation installation) {
        this.installation = installation;
    }

    /** Adds all that these labs need, but not the labs themselves, for which there is what it gives back. */
    ProgramFiles addTo(Bundle bundle, String prefix, List<Lab> labs) throws IOException {
        ProgramFiles program = new ProgramFiles(bundle, prefix);
        program.addTestLibraries(installation, labs);
        program.addJarsFor(installation, labs);
        return withLauncher(program);
    }

    /** The same without what only archives need, for a platform that grades folders and takes no large program. */
    ProgramFiles addForFoldersTo(Bundle bundle, String prefix, Lab lab) throws IOException {
        ProgramFiles program = new ProgramFiles(bundle, prefix);
        program.addTestLibraries(installation, List.of(lab));
        program.addJarsForFolders(installation, lab);
        return withLauncher(program);
    }

    private static ProgramFiles withLauncher(ProgramFiles program) {
        byte[] launcher = PackageTemplate.text("assay.sh").getBytes(StandardCharsets.UTF_8);
        program.bundle().addProgram(program.prefix() + "assay", launcher);
        return program;
    }

    /**
     * Takes away the jars of an earlier publication, which Java would load beside the new ones.
     *
     * @param program where the program lay, if it did
     */
    static void forget(Path program) throws IOException {
        for (String jars : List.of("lib", "box", Installation.TEST_LIBRARIES)) {
            if (Files.isDirectory(program.resolve(jars))) {
                try (DirectoryStream<Path> old = Files.newDirectoryStream(program.resolve(jars), "*.jar")) {
                    for (Path jar : old) {
                        Files.delete(jar);
                    }
                }
            }
        }
    }
}
