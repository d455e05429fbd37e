package dev.assay.grader.course.write;

import com.samskivert.mustache.Escapers;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The section with which a lab's report opens: each open problem, its remedy, and the grades that it withholds. */
final class LabAttention {
    private final Function<List<String>, String> names;
    private final boolean isAnonymous;
    /** The ids of the students whose grades each problem withholds; those that withhold any come first. */
    private final Map<Problem, List<String>> problems = new LinkedHashMap<>();

    /** @param names lists the students with these ids as the report calls them */
    LabAttention(Term term, String labId, Function<List<String>, String> names, boolean isAnonymous) {
        this.names = names;
        this.isAnonymous = isAnonymous;
        // These may belong to an earlier lab, in which they could change a student's free late days.
        for (Mark mark : term.marks(labId)) {
            term.problemsOf(mark).stream()
                    .filter(Problem::isBlocking)
                    .forEach(problem -> problems.computeIfAbsent(problem, _ -> new ArrayList<>())
                            .add(mark.student().id()));
        }
        term.problems().stream()
                .filter(problem -> problem.labId().isEmpty() || problem.labId().equals(labId))
                .filter(problem -> problem.needsStaff()
                        || (!problem.isBlocking() && problem.type().needsAttention()))
                .forEach(problem -> problems.putIfAbsent(problem, List.of()));
    }

    /** The values for the page's template. */
    Map<String, Object> section() {
        return Map.of("toDecide", items(false), "inProgress", items(true));
    }

    private List<Map<String, String>> items(boolean areInProgress) {
        return problems.keySet().stream()
                .filter(problem -> areInProgress == (problem.isBlocking() && !problem.needsStaff()))
                .map(problem -> Map.of(
                        "anchor", anchor(problem),
                        // The cases name students and their files.
                        "html", html(isAnonymous ? problem.summary() : problem.describe()),
                        "students", names.apply(problems.get(problem)),
                        "acceptable", problem.needsStaff() && problem.type().isAcceptable() ? problem.id() : ""))
                .toList();
    }

    /** Where the page says why a grade is withheld; empty if it is not. */
    Optional<String> anchorOf(Mark mark) {
        return problems.entrySet().stream()
                .filter(problem -> problem.getValue().contains(mark.student().id()))
                .findFirst()
                .map(problem -> anchor(problem.getKey()));
    }

    private static String anchor(Problem problem) {
        return "problem-" + problem.id();
    }

    /** Escapes a problem's text, and turns its commands into code elements. */
    static String html(String text) {
        return Escapers.HTML.escape(text).replaceAll("&#x60;(assay .*?)&#x60;", "<code>$1</code>");
    }
}
