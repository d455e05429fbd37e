package dev.assay.grader.cli.author;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.skeleton.Skeleton;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code assay skeleton}: makes what students start from. */
@Command(
        name = "skeleton",
        description = {
            "Makes the projects that students start from.",
            "skeletons/LAB gets the reference without its marked regions, the public tests, and a Maven project around "
                    + "them. Nothing hidden is in it."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:written; with --check: nothing differs",
            "1:with --check: something differs, and the output says where",
            "2:there is no such lab"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  assay skeleton                 after the reference or a public test has changed",
            "  assay skeleton raft-election",
            "  assay skeleton --check         in CI"
        })
public final class SkeletonCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final Supplier<Installation> installation;

    @Mixin
    private HelpOption help;

    @Mixin
    private final LabPacks packs;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--check", description = "Write nothing; compare with what is there.")
    private boolean check;

    public SkeletonCommand(Terminal terminal, Supplier<Installation> installation) {
        this.terminal = terminal;
        this.installation = installation;
        this.packs = new LabPacks(terminal);
    }

    @Override
    public Integer call() throws IOException {
        Installation program = packs.on(installation.get());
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
