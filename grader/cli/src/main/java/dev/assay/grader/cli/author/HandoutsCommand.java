package dev.assay.grader.cli.author;

import dev.assay.grader.Grader;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.handout.Handout;
import dev.assay.grader.handout.HandoutRuns;
import dev.assay.grader.handout.MalformedHandout;
import dev.assay.grader.lab.Installation;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay handouts}: lets the pages that students read show what runs show. */
@Command(
        name = "handouts",
        description = {
            "Writes the transcripts and drawings in the handouts again.",
            "People write handouts/LAB.md; where a comment such as <!-- run: check flawed/NAME --> stands in it, that "
                    + "flawed solution is run, and what a student would see is put below. Only public tests are run."
        },
        exitCodeList = {
            "0:written; with --check: the handouts show what runs show",
            "1:one shows something else, or names a solution that does not exist; the output says where",
            "2:there is no such lab"
        },
        footer = {
            "  assay handouts                 after a message, a public test or a flawed solution has changed",
            "  assay handouts raft-election   while writing one",
            "  assay handouts --check         in CI"
        })
public final class HandoutsCommand extends LabCommand {
    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--check", description = "Write nothing; compare with what is there.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        List<String> meant = LabNames.writtenHere(spec, program, labIds);
        ProgressLine line = new ProgressLine(terminal, false);
        boolean holds = true;
        try (Grader grader = new Grader(program, line::announce)) {
            HandoutRuns trials = HandoutRuns.by(grader, program);
            for (String id : meant) {
                line.show(id);
                for (Handout page : Handout.all(program.checkout(id), id, trials)) {
                    holds &= isRight(page, line);
                }
            }
        } finally {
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
            terminal.out().println("%s is as it should be".formatted(handout.place()));
        }
        return isRight;
    }
}
