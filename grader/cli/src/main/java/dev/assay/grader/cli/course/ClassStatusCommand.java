package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class status}: who has which grade. */
@Command(
        name = "status",
        description = {
            "Show the grades of the course or of one lab.",
            "Without --lab, it shows each student's grades, total and remaining free late days. It also shows anything"
                    + " that needs your attention. If there is no course file, it also lists the submissions of every"
                    + " lab.",
            "With --lab, it lists each submission with its score, time and digest, and the student's final grade."
        },
        exitCodeList = {"0:The grades were listed.", "2:The grade database or the lab does not exist.", ExitCode.ERROR_HELP},
        footer = {"  assay class status", "  assay class status --lab raft-election"})
final class ClassStatusCommand extends LabCommand {
    private static final int MOST_CHARS = 90;
    private static final int DETAIL_INDENT = 37;
    private static final String SEE_PROBLEMS = "To look up a problem, see docs/reference/problems.md in Assay's manual.";

    private final StringBuilder text = new StringBuilder();

    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, description = "List the submissions for this lab.")
    private String labId;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.asPreview().openExisting()) {
            Term term = store.term(grades);
            ZoneId zone = store.zone(grades).orElse(ZoneOffset.UTC);
            if (labId != null) {
                if (grades.ledger().runs(labId).isEmpty() && grades.ledger().course().flatMap(course -> course.lab(labId)).isEmpty()
                        && !store.installedLabs().contains(labId)) {
                    Lookup.requireLab(term, labId);
                }
                list(grades.ledger(), term, labId, zone);
            } else {
                overview(term);
            }
            terminal.out().print(text);
            if (labId != null) {
                List<String> warnings = term.warnings(List.of(labId));
                warnings.forEach(store::say);
                if (!warnings.isEmpty()) {
                    store.say(SEE_PROBLEMS);
                }
            }
        }
        return ExitCode.HOLDS;
    }

    private void line(String line) {
        text.append(line.stripTrailing()).append(System.lineSeparator());
    }

    private void overview(Term term) {
        List<List<String>> table = new ArrayList<>();
        boolean hasSections = term.hasSections();
        table.add(Stream.of(hasSections ? List.of("student", "section") : List.of("student"), term.labs(), List.of("total", "days late", "free days left"))
                .flatMap(List::stream)
                .toList());
        for (Term.Row row : term.rows()) {
            List<String> cells = new ArrayList<>(List.of(person(row.student())));
            if (hasSections) {
                cells.add(shown(term.section(row.student())));
            }
            row.marks().forEach(mark -> cells.add(term.cellWithState(mark)));
            cells.add(StoredScore.points(row.total()) + " / " + StoredScore.points(row.possible()));
            cells.add(Integer.toString(row.daysLate()));
            cells.add(Integer.toString(row.freeDaysLeft()));
            table.add(cells);
        }
        int[] widths = new int[table.getFirst().size()];
        table.forEach(cells ->
                Arrays.setAll(widths, i -> Math.max(widths[i], cells.get(i).length())));
        for (List<String> cells : table) {
            StringBuilder row = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String padding = " ".repeat(widths[i] - cells.get(i).length());
                row.append(i == 0 ? cells.get(i) + padding : "  " + padding + cells.get(i));
            }
            line(row.toString());
        }
        term.problems().stream()
                .filter(one -> !one.type().needsAttention())
                .forEach(one -> line("note: " + PrintableText.line(one.describe(), Integer.MAX_VALUE)));
        List<String> inProgress = term.problems().stream()
                .filter(Problem::isInProgress)
                .map(Problem::describe)
                .toList();
        if (!inProgress.isEmpty()) {
            line("");
            line("In progress:");
            inProgress.forEach(one -> line("  " + PrintableText.line(one, Integer.MAX_VALUE)));
        }
        List<String> attention = term.attention();
        if (!attention.isEmpty()) {
            line("");
            line("Needs attention:");
            attention.forEach(one -> line("  " + PrintableText.line(one, Integer.MAX_VALUE)));
            if (term.problems().stream().anyMatch(one -> one.needsStaff() && one.type().isAcceptable())) {
                line("If a problem's grades are right as they are: assay class update --accept ID --reason TEXT");
            }
            line(SEE_PROBLEMS);
        }
    }

    private void list(Ledger ledger, Term term, String lab, ZoneId zone) {
        Map<String, List<Attempt>> attempts = ledger.attempts(lab).stream()
                .collect(Collectors.groupingBy(attempt -> attempt.student().id()));
        Map<String, Mark> finals = term.marks(lab).stream()
                .collect(Collectors.toMap(mark -> mark.student().id(), mark -> mark));
        Set<String> waiting = ledger.waiting(lab);
        List<Student> students = ledger.students();
        List<Student> missing = students.stream()
                .filter(student -> !attempts.containsKey(student.id()) && !waiting.contains(student.id()))
                .toList();
        line("%s: %s, %s without one%s"
                .formatted(
                        lab,
                        Wording.count(ledger.attempts(lab).size(), "submission"),
                        Wording.count(missing.size(), "student"),
                        waiting.isEmpty()
                                ? ""
                                : ", %s whose submission is not graded yet"
                                        .formatted(Wording.count(waiting.size(), "student"))));
        for (Student student : students) {
            List<Attempt> own = attempts.getOrDefault(student.id(), List.of());
            own.forEach(attempt -> list(attempt, finals.get(student.id()), term, zone));
            if (!own.isEmpty()) {
                remark(finals.get(student.id()));
            }
        }
        students.stream()
                .filter(student -> waiting.contains(student.id()))
                .forEach(student -> line("  %-24s          not graded yet".formatted(person(student))));
        for (Student student : missing) {
            line("  %-24s          no submission".formatted(person(student)));
            Optional.ofNullable(finals.get(student.id())).ifPresent(this::remark);
        }
    }

    private void list(Attempt attempt, Mark mark, Term term, ZoneId zone) {
        boolean counts = mark.attempt().equals(Optional.of(attempt));
        line("  %-24s %8s  %s%s%s%s"
                .formatted(
                        person(attempt.student()),
                        attempt.hasPoints() ? StoredScore.points(attempt.points()) : "-",
                        attempt.score().isGraded()
                                ? ""
                                : shown(Wording.firstLine(
                                                attempt.score().problem().orElse("cannot be graded"))) + "  ",
                        attempt.submittedAt()
                                .map(time -> time(time, zone) + "  ")
                                .orElse(""),
                        Submission.abbreviate(attempt.digest()),
                        counts
                                ? "  final grade " + StoredScore.points(mark.points().orElseThrow())
                                        + (term.isWithheld(mark) ? " (withheld)" : "")
                                : ""));
        if (!counts) {
            attempt.corrections().forEach(one -> detail(one.sentence(attempt.score())));
        }
    }

    private void remark(Mark mark) {
        if (mark.steps().stream().anyMatch(step -> !step.remark().isEmpty()) && !(mark.isZeroByDefault() && mark.daysLate() == 0)) {
            mark.remark().lines().forEach(text -> line(" ".repeat(DETAIL_INDENT) + text));
        }
        mark.steps().forEach(step -> detail("- " + step.describe()));
    }

    private void detail(String sentence) {
        line(" ".repeat(DETAIL_INDENT) + PrintableText.line(sentence, Integer.MAX_VALUE));
    }

    /** A time with the offset of a zone. */
    static String time(Instant time, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(zone));
    }

    /** Numbers of platforms say little to people. */
    private static String person(Student student) {
        return shown(student.label());
    }

    private static String shown(String text) {
        return PrintableText.line(text, MOST_CHARS);
    }
}
