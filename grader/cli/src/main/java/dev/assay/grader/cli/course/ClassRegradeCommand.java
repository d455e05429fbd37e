package dev.assay.grader.cli.course;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.grading.Regrading;
import dev.assay.grader.course.grading.Regrading.Change;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.workflow.ClassUpdate;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.sandbox.examine.Jobs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class regrade}: what a newer lab or grader makes of the grades. */
@Command(
        name = "regrade",
        description = {
            "Regrade stored submissions after the lab, Assay or the JDK has changed.",
            "It uses the sources in the grade database. For each score that changes, it prints one line that lists the"
                    + " tests with a different result. More than five rises share one line."
                    + " The new scores count from then on; the old ones stay in the"
                    + " database."
        },
        exitCodeList = {
            "0:No score changed.",
            "1:At least one score changed.",
            "2:The lab or grade database does not exist, or a regrade has replaced this lab or its overrides.",
            "4:Some submissions could not be regraded, and keep their old scores. Run the command again."
        },
        footer = "  assay class regrade --lab raft-election")
final class ClassRegradeCommand extends LabCommand {
    private static final int MOST_CHARS = 60;
    private static final int MOST_WORDS = 200;

    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Mixin
    private StoreOption store;

    @Mixin
    private CourseChoices course;

    @Mixin
    private SandboxLevelOption level;

    @Mixin
    private SandboxConsent consent;

    @Option(names = "--verbose", description = "Print each submission on standard error as it is regraded, and list every change.")
    private boolean verbose;

    @Option(names = "--revert", description = "Go back to a version of the lab or its overrides that an earlier regrade has replaced.")
    private boolean reverts;

    @Override
    public Integer call() throws IOException {
        level.validate(spec);
        Installation program = program();
        Assignment assignment = store.assignment(labId, program, course);
        Lab lab = assignment.lab();
        ProgressLine line = new ProgressLine(terminal, verbose);
        try (Gradebook grades = store.forGrading().openExisting();
                Grader grader = grader(program, AotCaches.in(program.cache(), line::announce), line::announce)) {
            Optional<String> tooLow = level.shortfall(grader.examiner()::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing was graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            consent.require(grader.examiner().sandboxStatus(), store::say);
            if (!reverts) {
                store.refuseReplaced(grades, assignment, grader, course);
            }
            GradingSettings settings = GradingSettings.of(lab);
            if (!lab.manifest().has(Capability.METERING)) {
                store.say(labId + " uses the standard runtime, so a changed result may be due to chance");
            }
            settings.differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            var watch = new GradeEffect.Watch(grades, store.installedLabs(), Set.of());
            ClassUpdate.recordSettings(store.course(), grades, assignment, grader, program, store::say);
            AtomicInteger troubles = new AtomicInteger();
            List<Change> changes = new Regrading(assignment, grader, grades.store())
                    .run(
                            grades.ledger().submissions(labId).values().stream()
                                    .flatMap(List::stream)
                                    .toList(),
                            Jobs.forLabs(List.of(lab)),
                            (result, count) -> {
                                String student =
                                        PrintableText.line(result.student().id(), MOST_CHARS);
                                if (result.status() == Status.TROUBLE) {
                                    troubles.incrementAndGet();
                                    line.announce("%s: %s"
                                            .formatted(student, PrintableText.line(result.message(), MOST_WORDS)));
                                }
                                line.show("%d regraded: %s".formatted(count, student));
                            });
            line.clear();
            print(changes);
            terminal.out().println("%s: %s changed".formatted(labId, Wording.count(changes.size(), "score")));
            new EffectLines(watch.effect(List.of()), verbose).all().forEach(store::say);
            if (troubles.get() > 0) {
                terminal.out().println("  %5d not regraded because of an internal error; run the command again"
                        .formatted(
                        troubles.get()));
                return ExitCode.TROUBLE;
            }
            return changes.isEmpty() ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
        } finally {
            line.clear();
        }
    }

    private void print(List<Change> changes) {
        long others = changes.stream().filter(change -> !falls(change)).count();
        boolean listsAll = verbose || others <= Term.MAX_LISTED;
        if (!listsAll) {
            terminal.out().println("%s: %d results changed without losing points".formatted(labId, others));
        }
        changes.stream().filter(change -> listsAll || falls(change)).forEach(change -> terminal.out().println(words(change)));
    }

    private static boolean falls(Change change) {
        return change.after().score() < change.before().score();
    }

    private static String words(Change change) {
        return "%s: %s -> %s, because of %s: %s".formatted(
                PrintableText.line(change.student().id(), MOST_CHARS),
                StoredScore.points(change.before().score()),
                StoredScore.points(change.after().score()),
                change.cause(),
                change.after().changesSince(change.before()));
    }
}
