package dev.assay.grader.cli.author;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.skeleton.Skeleton;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay skeleton}: makes what students start from. */
@Command(
        name = "skeleton",
        description = {
            "Makes the projects that students start from.",
            "skeletons/LAB gets the reference without its marked regions, the public tests, and a Maven project around "
                    + "them. Nothing hidden is in it."
        },
        exitCodeList = {
            "0:written; with --check: nothing differs",
            "1:with --check: something differs, and the output says where",
            "2:there is no such lab"
        },
        footer = {
            "  assay skeleton                 after the reference or a public test has changed",
            "  assay skeleton raft-election",
            "  assay skeleton --check         in CI"
        })
public final class SkeletonCommand extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--check", description = "Write nothing; compare with what is there.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        boolean holds = true;
        for (String id : LabNames.writtenHere(spec, program, labIds)) {
            Skeleton skeleton = new Skeleton(program, id);
            List<String> sentences = check ? skeleton.check() : skeleton.write();
            sentences.forEach(terminal.out()::println);
            if (sentences.isEmpty()) {
                terminal.out().println("skeletons/%s is as it should be".formatted(id));
            }
            holds &= !check || sentences.isEmpty();
        }
        return holds ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
    }
}
