package dev.assay.grader.server;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.serving.ShownAction;
import dev.assay.grader.input.intake.Wording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The values for the instructor's page: what needs a decision, and then the state of the course. */
record StaffPage(Visit visit) {
    private static final int MAX_CASES = 100;
    private static final int MAX_ACTIONS = 20;

    private record ProblemRow(
            String id,
            String labTitle,
            String message,
            String remedy,
            boolean isAcceptable,
            boolean hasSeveral,
            List<CaseRow> cases,
            String further) {}

    /** @param gradeLink empty unless the case names a student who has a grade in the problem's assignment */
    private record CaseRow(String studentId, String description, String grade, String gradeLink) {}

    Map<String, Object> values() {
        Term term = visit.view().term();
        Map<Boolean, List<Problem>> byNeed = term.problems().stream()
                .filter(one -> !one.isInProgress())
                .collect(Collectors.partitioningBy(
                        one -> one.needsStaff() || (one.type().isAcceptable() && !one.isSpared())));
        List<Roster> rosters = visit.view().labs().keySet().stream()
                .map(name -> new Roster(visit, name))
                .toList();
        List<Roster.OpenRequest> requests =
                rosters.stream().flatMap(one -> one.requests().stream()).toList();
        List<ShownAction> latest = visit.course().decisions().latest(StaffPaths.reader(visit), MAX_ACTIONS);
        int queued = visit.course().queueLength();
        Map<String, Object> values = new HashMap<>();
        values.put("title", "Instructor's page");
        values.put("problems", byNeed.get(true).stream().map(this::row).toList());
        values.put("requests", requests);
        values.put("isQuiet", byNeed.get(true).isEmpty() && requests.isEmpty());
        values.put("labs", rosters.stream().map(Roster::summary).toList());
        values.put(
                "queue",
                queued == 0
                        ? "Nothing is waiting to be graded."
                        : "Waiting to be graded: %s.".formatted(Wording.count(queued, "submission")));
        values.put(
                "noteCount",
                byNeed.get(false).isEmpty()
                        ? ""
                        : Wording.count(byNeed.get(false).size(), "note"));
        values.put(
                "notes",
                byNeed.get(false).stream()
                        .map(one -> plain(one, one.describe()))
                        .toList());
        values.put("actions", ActionRow.of(latest, visit, DecisionRoutes::undoLink));
        return values;
    }

    private ProblemRow row(Problem problem) {
        String message = problem.type().message();
        String remedy = problem.type().text().substring(message.length()).replaceFirst("^; ", "");
        List<Problem.Case> cases = problem.cases().stream()
                .filter(one -> !one.description().isEmpty())
                .toList();
        return new ProblemRow(
                problem.id(),
                visit.view().labs().containsKey(problem.labId())
                        ? new AssignmentText(visit.view(), problem.labId()).title()
                        : problem.labId(),
                message,
                remedy.isEmpty() ? "" : Rejection.sentence(plain(problem, remedy)),
                problem.type().isAcceptable(),
                cases.size() > 1,
                cases.stream().limit(MAX_CASES).map(one -> row(problem, one)).toList(),
                cases.size() > MAX_CASES ? Wording.count(cases.size() - MAX_CASES, "further case") : "");
    }

    /** A problem's text without the command line's markup and placeholder. */
    static String plain(Problem problem, String text) {
        return text.replace("`", "")
                .replace("--lab LAB", "--lab " + (problem.labId().isEmpty() ? "LAB" : problem.labId()));
    }

    private CaseRow row(Problem problem, Problem.Case one) {
        Optional<Mark> mark = visit.view().grades().calculated(problem.labId(), one.studentId());
        return new CaseRow(
                one.studentId(),
                plain(problem, one.description()),
                mark.map(found -> GradePage.grade(found, visit.view().term())).orElse(""),
                mark.map(StaffPaths::grade).orElse(""));
    }
}
