package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Policy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which grades the open problems reach, and so which are withheld. */
final class Withholding {
    private final Policy policy;
    private final Map<String, List<Mark>> byStudent;
    private final List<Problem> problems;
    private final Function<Mark, Predicate<Problem.Case>> spared;

    /** Every problem withholds every grade that it reaches. */
    Withholding(Policy policy, Map<String, List<Mark>> byStudent, List<Problem> problems) {
        this(policy, byStudent, problems, _ -> _ -> false);
    }

    private Withholding(
            Policy policy,
            Map<String, List<Mark>> byStudent,
            List<Problem> problems,
            Function<Mark, Predicate<Problem.Case>> spared) {
        this.policy = policy;
        this.byStudent = byStudent;
        this.problems = problems.stream()
                .sorted(Comparator.comparing(problem -> !problem.isBlocking()))
                .toList();
        this.spared = spared;
    }

    /** The same, except that some cases do not withhold some grades. A case that withholds none becomes a note. */
    Withholding sparing(Function<Mark, Predicate<Problem.Case>> cases) {
        List<Problem> all = new ArrayList<>();
        for (Problem problem : problems) {
            Set<Problem.Case> reaching = new HashSet<>();
            Set<Problem.Case> withholding = new HashSet<>();
            if (problem.isBlocking() && problem.type().isAcceptable()) {
                byStudent.values().stream()
                        .flatMap(List::stream)
                        .filter(mark -> concerns(problem, mark))
                        .forEach(mark -> {
                            reaching.addAll(cases(problem, mark));
                            cases(problem, mark).stream()
                                    .filter(cases.apply(mark).negate())
                                    .forEach(withholding::add);
                        });
            }
            problem.cases().stream()
                    .collect(Collectors.partitioningBy(one -> reaching.contains(one) && !withholding.contains(one)))
                    .forEach((areSpared, some) -> Stream.of(problem.with(some, areSpared))
                            .filter(_ -> !some.isEmpty())
                            .forEach(all::add));
        }
        return new Withholding(policy, byStudent, all, cases);
    }

    /** The blocking ones first. */
    List<Problem> problems() {
        return problems;
    }

    List<Problem> problemsOf(Mark mark) {
        return problems.stream()
                .filter(problem -> concerns(problem, mark))
                .filter(problem -> !problem.isBlocking()
                        || !withholdingCases(problem, mark).isEmpty())
                .toList();
    }

    /** The cases of a blocking problem that withhold a grade that it concerns. */
    List<Problem.Case> withholdingCases(Problem problem, Mark mark) {
        return cases(problem, mark).stream()
                .filter(one ->
                        !problem.type().isAcceptable() || !spared.apply(mark).test(one))
                .toList();
    }

    /** The cases through which a problem reaches a grade that it concerns. */
    static List<Problem.Case> cases(Problem problem, Mark mark) {
        List<Problem.Case> own = problem.cases().stream()
                .filter(one -> one.studentId().equals(mark.student().id()))
                .filter(one -> one.labs().isEmpty() || one.labs().contains(mark.labId()))
                .toList();
        return own.isEmpty() && problem.type() instanceof ProblemType ? problem.cases() : own;
    }

    /** A problem with an earlier lab's attempts could also change the free late days that are left for this one. */
    private boolean concerns(Problem problem, Mark mark) {
        if (!(problem.type() instanceof ProblemType type)) {
            return problem.students().contains(mark.student().id())
                    && !cases(problem, mark).isEmpty();
        }
        boolean isAboutPoints = type.reach == ProblemType.Reach.POINTS || type.reach == ProblemType.Reach.LAB_POINTS;
        return reaches(problem, type, mark)
                || (mark.freeDays() > 0 && isAboutAbsentLab(problem, type, mark))
                || (needsFreeDays(mark)
                        && byStudent.get(mark.student().id()).stream()
                                .takeWhile(other -> !other.labId().equals(mark.labId()))
                                .filter(earlier -> !isAboutPoints || pointsChooseAttempt(earlier))
                                .anyMatch(earlier -> reaches(problem, type, earlier)));
    }

    /** Manual points use up the room under a cap, and so can decide whether a capped attempt is the best. */
    private static boolean pointsChooseAttempt(Mark mark) {
        Standing standing = mark.basis().standing();
        return standing.attempts().size() > 1
                && standing.attempts().stream()
                        .anyMatch(one -> new Caps(standing).ofTests(one).isPresent());
    }

    /** An earlier lab without any grades, because it is unread or no longer listed, has not spent its free days. */
    private boolean isAboutAbsentLab(Problem problem, ProblemType type, Mark mark) {
        return type.reach == ProblemType.Reach.LAB_ATTEMPTS
                && byStudent.get(mark.student().id()).stream()
                        .noneMatch(one -> one.labId().equals(problem.labId()))
                && (type == ProblemType.RENAMED_ASSIGNMENT
                        || policy.dueOrNever(problem.labId()).isBefore(policy.dueOrNever(mark.labId())));
    }

    private boolean needsFreeDays(Mark mark) {
        LateRule rule = policy.lateIn(mark.labId());
        return mark.daysLate() > 0
                && rule.penalty(1) > 0
                && !mark.isSet()
                && FreeDays.of(policy, mark.student().id()).usableIn(mark.labId()) > 0;
    }

    private static boolean reaches(Problem problem, ProblemType type, Mark mark) {
        boolean isNamed = problem.students().contains(mark.student().id());
        return (problem.labId().isEmpty() || problem.labId().equals(mark.labId()))
                && switch (type.reach) {
                    case POINTS, ATTEMPTS -> isNamed;
                    case OWNER -> isNamed || (mark.attempt().isEmpty() && !mark.isSet() && !mark.isExcused());
                    case LAB_POINTS, LAB_ATTEMPTS -> true;
                };
    }
}
