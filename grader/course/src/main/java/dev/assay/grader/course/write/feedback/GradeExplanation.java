package dev.assay.grader.course.write.feedback;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.reports.FinalGrade;
import dev.assay.grader.reports.Headline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a student reads about a final grade, on the assignment's scale. */
public final class GradeExplanation {
    private GradeExplanation() {}

    /** The points that the exports have for a released mark, or why they have none. */
    static Headline headline(Mark mark) {
        if (mark.points().isPresent()) {
            return new FinalGrade(mark.points().get(), mark.lab().maxPoints(), rows(mark));
        } else if (mark.isExcused()) {
            return new Headline.NoGrade("excused");
        } else if (mark.isTooLate() && !mark.basis().isWithheld() && !mark.isWaiting()) {
            return new Headline.NoGrade("too late to count");
        }
        return new Headline.NoGrade("not available yet");
    }

    /** What the headline and its table leave unsaid. */
    public static List<String> sentences(Mark mark) {
        return Stream.concat(
                        aboutPoints(mark).stream(),
                        Stream.of(String.join(" ", mark.basis().choice())))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static Optional<String> aboutPoints(Mark mark) {
        if (mark.basis().isWithheld()) {
            return Optional.of("Your final grade is not available yet.");
        } else if (mark.isExcused()) {
            return Optional.of("You are excused from this assignment, so it does not count.");
        }
        int max = mark.lab().maxPoints();
        boolean hasTable = mark.points().isPresent() && rows(mark).size() > 1;
        boolean isLate = mark.daysLate() > 0 || mark.basis().hasTooLateWork();
        boolean isTestScore = mark.attempt().filter(Attempt::hasPoints).isPresent()
                && mark.lab().testPoints() == max;
        if (isTestScore && !hasTable && !isLate) {
            return Optional.empty();
        }
        List<String> sentences = new ArrayList<>();
        mark.points()
                .ifPresent(points -> sentences.add("Your final grade is %s of %s points%s."
                        .formatted(
                                Points.words(points),
                                Points.words(max),
                                mark.isMissing()
                                        ? ", unless your instructor has entered another in the gradebook"
                                        : "")));
        for (Step step : mark.steps()) {
            if (isLate && step.topic().equals(Step.DEADLINE)) {
                sentences.add("Your deadline was %s.".formatted(step.value()));
            } else if (isLate
                    && step.topic().equals(Step.ATTEMPT)
                    && mark.submittedAt().isPresent()
                    && mark.basis().choice().isEmpty()) {
                // The value starts with a digest, which means nothing to a student.
                sentences.add(step.value().replaceFirst("\\S+", "This is your attempt") + ".");
            } else if (!step.remark().isEmpty() && (!hasTable || (step.total().isEmpty() && !isCorrection(step)))) {
                sentences.add(step.remark());
            }
        }
        return Optional.of(sentences.isEmpty() ? mark.remark() : String.join(" ", sentences));
    }

    private static List<FinalGrade.Row> rows(Mark mark) {
        List<FinalGrade.Row> rows = new ArrayList<>();
        // The steps before this one are out of 100.
        int scaling = mark.steps().stream().map(Step::topic).toList().indexOf(Step.SCALE);
        int before = 0;
        for (int i = 0; i < mark.steps().size(); i++) {
            Step step = mark.steps().get(i);
            if (i != scaling && step.total().isPresent()) {
                int total = step.total().get();
                if (i == scaling - 1) {
                    total = mark.steps().get(scaling).total().orElseThrow();
                } else if (i < scaling) {
                    int scale = mark.lab().testPoints();
                    total = isCorrection(step)
                            ? mark.attempt().orElseThrow().scaledPoints(scale, 0)
                            : Points.scaled(total, scale);
                }
                rows.add(new FinalGrade.Row(reason(mark, step), total - before));
                before = total;
            }
        }
        return rows;
    }

    private static String reason(Mark mark, Step step) {
        if (step.topic().equals(Step.SCORE)) {
            return "Tests, out of " + Points.words(mark.lab().testPoints());
        }
        if (isCorrection(step)) {
            // Only the last correction has a total.
            return mark.steps().stream()
                    .filter(GradeExplanation::isCorrection)
                    .map(Step::remark)
                    .collect(Collectors.joining(" "));
        }
        return step.remark().isEmpty()
                ? Character.toUpperCase(step.topic().charAt(0)) + step.topic().substring(1) + ": " + step.value()
                : step.remark();
    }

    private static boolean isCorrection(Step step) {
        return step.topic().startsWith(Step.CORRECTION);
    }
}
