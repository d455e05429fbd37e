package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.Action;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.History;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.Submission;
import dev.assay.grader.course.people.Identifier;
import dev.assay.grader.intake.PrintableText;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code assay class history}: everything that was done to a store. */
@Command(
        name = "history",
        description = {
            "List all grading runs and manual changes.",
            "Entries are listed oldest first, with their reasons. `assay class undo` and `assay class withdraw --run`"
                    + " take the numbers shown here."
        },
        footer = {"  assay class history"})
final class ClassHistoryCommand extends AssayCommand {
    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            ZoneId zone = store.zone(grades).orElse(ZoneOffset.UTC);
            lines(grades).stream()
                    .sorted(Comparator.comparing(line -> line.time().orElse(Instant.MIN)))
                    .forEach(line -> terminal.out()
                            .println("%-25s %s"
                                    .formatted(
                                            line.time()
                                                    .map(time -> ClassStatusCommand.time(
                                                            time.truncatedTo(ChronoUnit.SECONDS), zone))
                                                    .orElse("-"),
                                            PrintableText.line(line.text(), Integer.MAX_VALUE))));
        }
        return ExitCode.HOLDS;
    }

    private record Line(Optional<Instant> time, String text) {}

    private static List<Line> lines(ClassStore grades) {
        List<Line> lines = new ArrayList<>();
        Set<Long> withdrawn = grades.history().withdrawnRuns();
        for (History.RunSummary run : grades.history().runs()) {
            String state =
                    withdrawn.contains(run.number()) ? " [withdrawn]" : run.isFinished() ? "" : " [not finished]";
            lines.add(new Line(run.startedAt(), describe(run) + state));
        }
        Ledger ledger = grades.ledger();
        Set<Long> inForce = ledger.actions().stream().map(Action::number).collect(Collectors.toSet());
        for (Action action : grades.history().actions()) {
            lines.add(new Line(
                    Optional.of(action.time()),
                    "action %d: %s%s. Reason: %s"
                            .formatted(
                                    action.number(),
                                    describe(action),
                                    inForce.contains(action.number()) ? "" : " [undone]",
                                    action.reason())));
        }
        for (String lab : ledger.labs()) {
            ledger.corrections(lab)
                    .forEach(one -> lines.add(new Line(
                            Optional.of(one.time()),
                            "override: %s of %s in %s set to %s. Reason: %s"
                                    .formatted(
                                            one.testId().orElse("the score"),
                                            one.studentId(),
                                            lab,
                                            one.points()
                                                    .map(StoredScore::points)
                                                    .orElse("the computed points"),
                                            one.reason()))));
        }
        return lines;
    }

    static String describe(History.RunSummary run) {
        String what = run.labId().isEmpty()
                ? "class list"
                : run.labId() + ", " + Wording.count(run.submissions(), "submission");
        return "run %d (%s%s)".formatted(run.number(), what, run.source().isEmpty() ? "" : ", from " + run.source());
    }

    static String describe(Action action) {
        String student = Identifier.parse(action.account()).toString();
        String submission =
                "submission %s of %s in %s".formatted(Submission.abbreviate(action.subject()), student, action.labId());
        return switch (action.kind()) {
            case WITHDRAW -> "withdraw " + submission;
            case WITHDRAW_RUN -> "withdraw run " + action.value();
            case RETIME -> "retime %s to %s".formatted(submission, action.value());
            case MERGE -> "merge %s into %s".formatted(student, Identifier.parse(action.value()));
            case SEPARATE -> "separate %s from %s".formatted(student, Identifier.parse(action.value()));
            case DROP -> "drop " + student;
            case ERASE -> "erase a student";
            case POINTS ->
                "give %s %s points for %s in %s"
                        .formatted(
                                student,
                                StoredScore.points(Integer.parseInt(action.value())),
                                action.subject(),
                                action.labId());
            case UNDO -> "undo action " + action.value();
        };
    }
}
