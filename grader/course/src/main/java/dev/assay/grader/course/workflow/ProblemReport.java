package dev.assay.grader.course.workflow;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.store.History;
import dev.assay.grader.course.update.ForbiddenCalls;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The end of an update's output: the work in progress, and then the problems that need staff. A problem is printed in
 * full when it has a new or changed case, and as one line after that. A verbose update prints everything in full.
 */
final class ProblemReport {
    private static final int DIGEST_DIGITS = 12;

    private final Term term;
    private final List<Assignment> assignments;
    private final boolean isVerbose;
    private final Consumer<String> print;
    private final Set<String> shownBefore;
    private final Set<String> shown = new TreeSet<>();

    ProblemReport(Term term, Ledger ledger, List<Assignment> assignments, boolean isVerbose, Consumer<String> print) {
        this.term = term;
        this.assignments = assignments;
        this.isVerbose = isVerbose;
        this.print = print;
        shownBefore = Set.copyOf(Setting.words(ledger.setting("", Setting.SHOWN_IN_FULL)));
    }

    /** Prints a note, unless the previous update had the same one. */
    void noteOnce(String note) {
        if (show(List.of(note))) {
            print.accept("note: " + note);
        }
    }

    /**
     * Returns whether staff must act.
     *
     * @param skipped the labs whose problems cannot be fixed from this folder
     */
    boolean print(Set<String> skipped) {
        term.progress().forEach(print);
        if (isVerbose) {
            term.problems().stream()
                    .filter(one -> one.isBlocking() && one.awaitsStudents())
                    .forEach(one -> printInFull("note: ", one));
        }
        List<Problem> open = term.problems().stream()
                .filter(one -> one.needsStaff() && !skipped.contains(one.labId()))
                .toList();
        List<Problem> fresh = new ArrayList<>();
        for (Problem problem : open) {
            if (show(problem.cases().stream()
                    .map(one -> one.evidence() + one.description())
                    .toList())) {
                fresh.add(problem);
                printInFull("problem: ", problem);
                remedies(problem).forEach(line -> print.accept("  " + line));
            } else {
                print.accept("problem: " + problem.reminder());
            }
        }
        if (!open.isEmpty()) {
            printSummary(open, fresh);
        }
        return !open.isEmpty();
    }

    /** Records what has been printed. If an update stops before this, the next one prints it again. */
    void remember(History history) {
        if (!shown.equals(shownBefore)) {
            history.record("", Setting.SHOWN_IN_FULL, String.join(" ", shown));
        }
    }

    /** Notes that these texts still apply, and returns whether to print them. */
    private boolean show(List<String> texts) {
        List<String> digests = texts.stream()
                .map(text -> Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_DIGITS))
                .toList();
        shown.addAll(digests);
        return isVerbose || !shownBefore.containsAll(digests);
    }

    private void printInFull(String label, Problem problem) {
        List<String> lines = !isVerbose && term.isWidespread(problem) ? List.of(problem.counted()) : problem.lines();
        print.accept(label + lines.getFirst());
        lines.stream().skip(1).forEach(print);
    }

    private void printSummary(List<Problem> open, List<Problem> fresh) {
        List<Mark> withheld = term.marks().stream()
                .filter(mark -> term.problemsOf(mark).stream().anyMatch(Problem::needsStaff))
                .toList();
        print.accept("%s withheld from exports and feedback. %s"
                .formatted(
                        Wording.count(withheld.size(), "grade"),
                        fresh.size() == open.size()
                                ? "Fix each problem and run `assay class update` again."
                                : "`assay class status` shows each problem in full."));
        List<String> indirect = withheld.stream()
                .filter(mark -> term.problemsOf(mark).stream()
                        .filter(Problem::needsStaff)
                        .noneMatch(one -> one.labId().isEmpty() || one.labId().equals(mark.labId())))
                .map(mark -> mark.student().id() + " in " + mark.labId())
                .toList();
        if (!indirect.isEmpty() && !fresh.isEmpty()) {
            print.accept("That includes later grades whose free late days could change: "
                    + (isVerbose || indirect.size() <= Term.MAX_LISTED
                            ? String.join(", ", indirect)
                            : Wording.count(indirect.size(), "grade")));
        }
        // A doubt may be unfounded. The other problems are mostly mistakes in staff's files, which should be fixed.
        fresh.stream()
                .filter(one -> one.type() instanceof DoubtReason && !Acceptances.isFall(one))
                .filter(one -> remedies(one).isEmpty())
                .findFirst()
                .ifPresent(one -> print.accept(Acceptances.advice(List.of(one))));
    }

    /** The commands that settle a problem for the whole lab, if it has such. */
    private List<String> remedies(Problem problem) {
        List<String> lines = new ArrayList<>();
        if (problem.type() == DoubtReason.FORBIDDEN_CALL) {
            assignments.stream()
                    .filter(one -> one.name().equals(problem.labId()))
                    .forEach(one -> lines.addAll(ForbiddenCalls.remedy(
                            term, one.name(), one.lab().manifest(), "assay class update --regrade")));
            lines.add(Acceptances.advice(List.of(problem)));
        }
        lines.addAll(Acceptances.forFalls(problem, term));
        return lines;
    }
}
