package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.ProgramFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks which of the built program's jars get into students' projects and platforms' packages. */
final class PackagedJarsIT {
    private static final List<String> WEB_PACKAGES =
            List.of("io/javalin/", "org/eclipse/jetty/", "jakarta/servlet/", "kotlin/", "com/nimbusds/");

    @Test
    void onlyTheInstalledProgramHasJavalinAndNimbus() throws IOException {
        Installation program = Installation.fromSystemProperties();
        Set<String> webJars = new HashSet<>();
        for (Path jar : program.lib()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                if (zip.stream().anyMatch(entry -> WEB_PACKAGES.stream().anyMatch(entry.getName()::startsWith))) {
                    webJars.add(jar.getFileName().toString());
                }
            }
        }
        assertFalse(webJars.isEmpty());

        Lab lab = program.labFolders().lab("raft-election");
        Bundle all = new Bundle();
        new ProgramFiles(all, "student/").addJars(program, lab);
        new ProgramFiles(all, "gradescope/").addJars(program);
        new ProgramFiles(all, "prairielearn/").addJarsForFolders(program, lab);
        new ProgramFiles(all, "github/").addJarsForClass(program);

        assertEquals(
                List.of(),
                all.items().keySet().stream()
                        .filter(path -> webJars.contains(path.substring(path.lastIndexOf('/') + 1)))
                        .toList());
    }
}
