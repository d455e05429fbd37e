package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.LastDeadline;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides when students may get full feedback. It reveals hidden tests, and one student can pass it on to another, so it
 * waits until nobody can earn points from those tests.
 *
 * @param labs gives the lab of an assignment in the course file, with its steps and overrides
 */
public record FullFeedback(Term term, Optional<CourseFile> course, Function<String, Lab> labs) {
    private static final Set<ProblemReason> HIDE_EXTENSIONS = Set.of(
            ProblemType.UNKNOWN_STUDENT,
            ProblemType.UNKNOWN_LAB,
            ProblemType.UNKNOWN_SECTION,
            ProblemType.CONTRADICTORY_RULES,
            ProblemType.OLD_COPY,
            ProblemType.UNREAD_SUBMISSIONS);

    /** Why an assignment's full feedback has to wait, and how to release it; empty if it need not. */
    public Optional<String> whyHeld(String name, Instant now) {
        Optional<ZonedDateTime> stated =
                course.map(file -> file.publications().get(name)).flatMap(Publication::fullFeedbackFrom);
        if (stated.isPresent() && !stated.get().toInstant().isAfter(now)) {
            return Optional.empty();
        }
        return whyOpen(name, now);
    }

    /** The same whatever date the course file states; empty if nobody can earn points from its hidden tests any more. */
    public Optional<String> whyOpen(String name, Instant now) {
        Optional<Problem> unclear = term.problems().stream()
                .filter(problem -> problem.isBlocking() && HIDE_EXTENSIONS.contains(problem.type()))
                .filter(problem -> problem.type() != ProblemType.UNKNOWN_LAB
                        || problem.cases().stream()
                                .anyMatch(one -> !one.studentId().isEmpty()))
                .filter(problem -> problem.labId().isEmpty() || problem.labId().equals(name))
                .findFirst();
        if (unclear.isPresent()) {
            return Optional.of(
                    "full feedback reveals hidden tests, and problem %s may hide an extension. Fix or accept it"
                            .formatted(unclear.get().id()));
        }
        Stream<String> others = course.stream().flatMap(file -> file.labs().keySet().stream());
        for (String other : Stream.concat(Stream.of(name), others).distinct().toList()) {
            Map<String, Instant> own = new HashMap<>();
            for (Mark mark : term.marks(other)) {
                mark.basis().deadline().ifPresent(time -> own.put(mark.student().id(), time));
            }
            Optional<ZonedDateTime> end = new LastDeadline(
                            term.policy(),
                            other,
                            term.settings(other).sectionDue().values())
                    .withLateDays(own);
            boolean isOpen = end.isEmpty() || !end.get().toInstant().isBefore(now);
            if (isOpen && (other.equals(name) || shareTests(labs.apply(name), labs.apply(other)))) {
                String until = end.map(time -> "until " + LastDeadline.text(time))
                        .orElse("at any time, because it has no deadline or no limit on late days");
                return Optional.of(("full feedback reveals hidden tests, and an attempt at %s can count %s. To release"
                                + " it earlier, set labs.%s.fullFeedbackFrom in the course file to a date")
                        .formatted(other, until, name));
            }
        }
        return Optional.empty();
    }

    /** Two labs have the same tests if one project was imported twice, as for a resit. */
    private static boolean shareTests(Lab one, Lab other) {
        return !Collections.disjoint(hiddenTests(one), hiddenTests(other))
                && (one.manifest().id().equals(other.manifest().id())
                        || isSameContent(one.hiddenJar(), other.hiddenJar()));
    }

    private static List<String> hiddenTests(Lab lab) {
        return lab.manifest().tests().stream()
                .filter(LabManifest.Test::isHidden)
                .map(LabManifest.Test::id)
                .toList();
    }

    private static boolean isSameContent(Path one, Path other) {
        try {
            return Files.exists(one) && Files.exists(other) && Files.mismatch(one, other) < 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
