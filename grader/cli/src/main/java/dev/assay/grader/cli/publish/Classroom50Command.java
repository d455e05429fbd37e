package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.platform.Classroom50Bundle;
import dev.assay.grader.publish.platform.PackageSelfTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay publish classroom50}: practice for assignments of Classroom 50. */
@Command(
        name = "classroom50",
        description = {
            "Build a practice autograder for Classroom 50.",
            "It writes one folder per lab. Copy that folder to CLASSROOM/autograders/ASSIGNMENT.",
            "Anyone can read the autograder there, so it runs only the public tests. Each test is worth one point, unless the lab gives public tests points. Use"
                    + " it for practice, and grade with `assay class update`."
        },
        exitCodeList = {
            "0:The autograders were written.",
            "2:The lab does not exist or is held back, or --out is not writable.",
            "4:An autograder could not be written, or is too large for the platform."
        },
        footer = "  assay publish classroom50 raft-election --out my-classroom/autograders")
final class Classroom50Command extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Lab ids (default: all labs).")
    private List<String> labIds = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Output folder. Each lab gets a subfolder named after its id.")
    private Path out;

    @Mixin
    private SelfTestOption selfTest;

    @Mixin
    private OverridesOption overrides;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        Map<String, Lab> labs = overrides.labsForStudents(program, labIds, terminal);
        OutputFolder.asked(spec, out);
        Classroom50Bundle bundles = new Classroom50Bundle(program);
        for (String name : labs.keySet()) {
            Lab lab = announced(labs.get(name));
            Path folder = out.resolve(name);
            Bundle bundle = bundles.of(lab);
            selfTest.run(new PackageSelfTest(program, bundle).withPublicTestsOnly(), List.of(lab), terminal);
            Classroom50Bundle.write(bundle, folder);
            terminal.out().println(folder);
        }
        return ExitCode.HOLDS;
    }
}
