package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.io.Sha256;
import dev.assay.grader.pack.SolutionDigests;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Tells staff which of the attempts that count have files of the lab's solutions.
 *
 * @param marks the final grades in one assignment
 */
public record SolutionMatches(SolutionDigests solutions, List<Mark> marks, ClassStore store) {
    private static final String CHECKED = "compared with solutions";
    private static final int MAX_NAMED_STUDENTS = 5;

    /** An attempt and the paths of its matching files. */
    record Match(Attempt attempt, List<String> files) {
        String count() {
            return Wording.count(files.size(), "file") + (attempt.repair().isPresent() ? " after a repair" : "");
        }
    }

    /** The attempts with the most matching files come first. */
    List<Match> find() {
        return attempts().stream()
                .flatMap(attempt -> store.submission(attempt.graded().digest()).stream()
                        .map(sources -> new Match(attempt, solutions.matches(sources))))
                .filter(match -> !match.files().isEmpty())
                .sorted(Comparator.comparingInt(match -> -match.files().size()))
                .toList();
    }

    private List<Attempt> attempts() {
        return marks.stream().flatMap(mark -> mark.attempt().stream()).toList();
    }

    /** Prints an update's note, unless the previous update compared the same attempts with the same solutions. */
    public void printNote(String labId, Consumer<String> print) {
        List<String> sources =
                attempts().stream().map(one -> one.graded().digest()).toList();
        String inputs = Sha256.hex((solutions + " " + sources).getBytes(StandardCharsets.UTF_8));
        if (sources.isEmpty()
                || store.history()
                        .setting(labId, CHECKED)
                        .filter(inputs::equals)
                        .isPresent()) {
            return;
        }
        solutions
                .skipped()
                .forEach(why -> print.accept(Wording.oneLine(labId + ": not compared with submissions: " + why)));
        List<Match> matches = find();
        if (!matches.isEmpty()) {
            String students = matches.stream()
                    .limit(MAX_NAMED_STUDENTS)
                    .map(match -> "%s (%s)".formatted(match.attempt().student().id(), match.count()))
                    .collect(Collectors.joining(", "));
            int others = matches.size() - MAX_NAMED_STUDENTS;
            print.accept(Wording.oneLine(
                    ("%s: submitted files match the lab's solutions, apart from comments, spacing and imports: %s%s. %sThis"
                                    + " changes no grade; see `assay class report --lab %s`.")
                            .formatted(
                                    labId,
                                    students,
                                    others > 0 ? " and %d more".formatted(others) : "",
                                    solutions.isShort() ? "The solution is short, so independent work can match. " : "",
                                    labId)));
        }
        store.history().record(labId, CHECKED, inputs);
    }
}
