package dev.assay.grader.course.workflow;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.update.EarlierScores;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Words the commands with which staff accept problems. */
public final class Acceptances {
    private Acceptances() {}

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
