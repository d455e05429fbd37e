package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.FeedbackOption;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.publish.platform.GradescopePackage;
import dev.assay.grader.publish.platform.JavaRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish gradescope}: autograders to upload. */
@Command(
        name = "gradescope",
        description = {
            "Writes an autograder for Gradescope, a zip a lab: upload it under Configure Autograder.",
            "It holds the hidden tests, so it is for instructors only; students see of them what the lab allows. "
                    + "Java is included, and nothing is downloaded when the platform builds its image."
        },
        exitCodeList = {
            "0:written",
            "2:there is no such lab, or --jdk names no JDK 25 for Linux",
            "4:it cannot be written"
        },
        footer = {
            "  assay publish gradescope raft-election --out autograders",
            "  assay publish gradescope --out autograders --jdk /opt/jdk-25"
        })
final class GradescopeCommand extends LabCommand {
    private static final double MEGABYTE = 1e6;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Where gradescope-LAB.zip goes.")
    private Path out;

    @Option(
            names = "--jdk",
            paramLabel = "DIR",
            description = "The JDK 25 for Linux whose runtime is included (default: the one that runs Assay).")
    private Path jdk;

    @Mixin
    private FeedbackOption feedback;

    @Option(
            names = "--after-due-date",
            description = "With --feedback full: show it only after the due date. Until then Gradescope also hides the "
                    + "total score from students who fail a hidden test.")
    private boolean afterDueDate;

    @Override
    public Integer call() throws IOException {
        List<String> gradeOptions = new ArrayList<>(feedback.gradeOptions());
        if (afterDueDate) {
            if (gradeOptions.isEmpty()) {
                throw usage("--after-due-date needs --feedback full");
            }
            gradeOptions.add("--after-due-date");
        }
        OutputFolder.asked(spec, out);
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        JavaRuntime java;
        try {
            java = new JavaRuntime(Optional.ofNullable(jdk).orElseGet(() -> Path.of(System.getProperty("java.home"))));
        } catch (IllegalArgumentException e) {
            throw usage("--jdk: " + e.getMessage());
        }
        if (!java.processor().equals("x86_64")) {
            terminal.say("this Java is for %s, and Gradescope's machines are x86_64; %s".formatted(
                    java.processor(), "publish in `docker run --platform linux/amd64` if it cannot start there"));
        }
        for (String id : LabNames.meant(labFolders, labIds)) {
            Path zip = out.resolve("gradescope-%s.zip".formatted(id));
            new GradescopePackage(program, java).of(labFolders.lab(id), gradeOptions).writeZip(zip, "");
            terminal.out().println("%s (%.1f MB)".formatted(zip, Files.size(zip) / MEGABYTE));
        }
        return ExitCode.HOLDS;
    }
}
