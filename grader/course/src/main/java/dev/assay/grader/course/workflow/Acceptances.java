package dev.assay.grader.course.workflow;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.update.EarlierScores;
import dev.assay.grader.course.update.Gradebook;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Accepts problems, and words the commands with which staff do so. */
public record Acceptances(
        Gradebook grades, String reason, boolean isDryRun, Consumer<String> say, Consumer<String> print) {
    /** The open problem with an id. */
    public static Optional<Problem> find(String id, Term term) {
        return term.problems().stream().filter(one -> one.id().equals(id)).findFirst();
    }

    /** Returns false, after saying why, if the term has no problem with this id that can be accepted. */
    public boolean accept(String id, Term term) {
        Optional<Problem> problem = find(id, term);
        if (problem.isEmpty()) {
            say.accept("--accept %s: no open problem has this id; an id changes when the problem's facts do"
                    .formatted(id));
            return false;
        }
        if (!problem.get().type().isAcceptable()) {
            say.accept("--accept %s: this problem cannot be accepted, because %s"
                    .formatted(
                            id,
                            problem.get().type() == ProblemType.WITHHELD_BY_STAFF
                                    ? "the course file withholds the grade"
                                    : "something has not been read, graded or declared"));
            return false;
        }
        long number = grades.history().add(problem.get().acceptance(), reason.strip());
        print.accept("problem " + id
                + (isDryRun
                        ? " would be accepted"
                        : " is accepted (`assay class undo %d` reverts this)".formatted(number)));
        return true;
    }

    /** The line with the one command that accepts these problems. */
    public static String advice(List<Problem> problems) {
        return "If the grades are right as they are, accept the %s: assay class update %s --reason \"...\""
                .formatted(
                        problems.size() == 1 ? "problem" : "problems",
                        problems.stream().map(one -> "--accept " + one.id()).collect(Collectors.joining(" ")));
    }

    static boolean isFall(Problem problem) {
        return problem.isBlocking()
                && (problem.type() == DoubtReason.LOWERED_SCORE || problem.type() == DoubtReason.LOWERED_GRADE);
    }

    /** The commands that settle a fall. One acceptance covers the whole lab, and follows the last of its falls. */
    public static List<String> forFalls(Problem problem, Term term) {
        List<Problem> falls = term.problems().stream()
                .filter(one -> isFall(one) && one.labId().equals(problem.labId()))
                .toList();
        List<String> lines = new ArrayList<>();
        if (isFall(problem) && problem.type() == DoubtReason.LOWERED_SCORE) {
            lines.add(EarlierScores.advice(problem.labId()));
        }
        if (isFall(problem) && problem.equals(falls.getLast())) {
            lines.add(advice(falls));
        }
        return lines;
    }
}
