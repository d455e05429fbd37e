package dev.assay.grader.cli.author;

import dev.assay.grader.authoring.handout.Handout;
import dev.assay.grader.authoring.handout.HandoutRuns;
import dev.assay.grader.authoring.handout.MalformedHandout;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.core.Grader;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay handouts}: lets the pages that students read show what runs show. */
@Command(
        name = "handouts",
        description = {
            "Regenerate the transcripts and diagrams in the handouts.",
            "You write handouts/LAB.md by hand. For each comment such as <!-- run: check flawed/NAME -->, this command"
                    + " runs the public tests on that buggy solution. Below the comment, it inserts the output that a"
                    + " student would see. Below a comment such as <!-- step: A, Ledger -->, it lists that step's files and tests."
        },
        exitCodeList = {
            "0:The handouts were written, or (with --check) are up to date.",
            "1:A handout is out of date or refers to a solution that does not exist. The output says where.",
            "2:The lab does not exist.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay handouts                 # after changing a message, a public test or a buggy solution",
            "  assay handouts raft-election   # one lab only",
            "  assay handouts --check         # in CI"
        })
public final class HandoutsCommand extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Lab ids (default: all labs).")
    private List<String> labIds = List.of();

    @Option(names = "--check", description = "Report handouts that are out of date, without writing anything.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        List<String> meant = LabNames.writtenHere(spec, program, labIds);
        ProgressLine line = new ProgressLine(terminal, false);
        boolean holds = true;
        AotCaches caches = AotCaches.postponedIn(program.cache(), line::announce);
        // Handouts show runs of the lab's own solutions, which may share a test process as they do in `verify`.
        Examiner examiner = processes.examiner(Examiner.on(program, caches, line::announce)).keepingChildren();
        try (Grader grader = new Grader(program, caches, processes.compiler(caches), examiner)) {
            HandoutRuns trials = HandoutRuns.by(grader, program);
            Consumer<String> warned = warning -> {
                line.clear();
                terminal.out().println("warning: " + warning);
            };
            for (String id : meant) {
                line.show(id);
                for (Handout page : Handout.all(program, id, trials, warned)) {
                    holds &= isRight(page, line);
                }
            }
        } finally {
            examiner.endIdleChildren();
            line.clear();
        }
        return holds ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
    }

    private boolean isRight(Handout handout, ProgressLine line) throws IOException {
        List<String> sentences;
        boolean isRight;
        try {
            sentences = check ? handout.check() : handout.write();
            isRight = !check || sentences.isEmpty();
        } catch (MalformedHandout malformed) {
            sentences = List.of(malformed.getMessage());
            isRight = false;
        }
        line.clear();
        sentences.forEach(terminal.out()::println);
        if (sentences.isEmpty()) {
            terminal.out().println("%s is up to date".formatted(handout.place()));
        }
        return isRight;
    }
}
