package dev.assay.grader.cli.course;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.update.ChangeLines;
import dev.assay.grader.course.workflow.Acceptances;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Words what a command has done to the final grades. Unless it is verbose, it summarizes many changes. */
record EffectLines(GradeEffect effect, boolean isVerbose) {
    List<String> changes() {
        ChangeLines lines = new ChangeLines(effect.term());
        return isVerbose || effect.changes().size() <= Term.MAX_LISTED
                ? effect.changes().stream().map(lines::sentence).toList()
                : lines.summarized(effect.changes());
    }

    /** The changed grades and the new problems. */
    List<String> all() {
        Term term = effect.term();
        List<String> lines = new ArrayList<>(changes());
        if (effect.changes().stream()
                .anyMatch(one -> term.settings(one.key().labId()).namesSubmissions())) {
            lines.add("run `assay class update` to rewrite the feedback");
        }
        effect.unchanged()
                .forEach((key, grade) ->
                        lines.add("the final grade of %s in %s is still %s; `assay class explain` shows why"
                                .formatted(key.studentId(), key.labId(), grade.value())));
        if (lines.isEmpty() && !term.marks().isEmpty()) {
            lines.add("no final grade changed");
        }
        Map<String, String> shortened = term.news().stream()
                .filter(one -> !isVerbose
                        && term.isWidespread(one)
                        && term.settings(one.labId()).namesSubmissions())
                .collect(Collectors.toMap(Problem::describe, Problem::counted));
        effect.newWarnings().forEach(warning -> lines.add(shortened.getOrDefault(warning, warning)));
        effect.newProblems().forEach(problem -> lines.addAll(Acceptances.forFalls(problem, term)));
        return lines;
    }
}
