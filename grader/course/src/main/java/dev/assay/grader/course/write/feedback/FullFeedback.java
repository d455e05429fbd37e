package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.LastDeadline;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.lab.LabManifest;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides when students may get full feedback. It reveals hidden tests, and one student can pass it on to another, so it
 * waits until nobody can earn points from those tests.
 *
 * @param labs gives the lab of an assignment in the course file, with its steps and overrides
 */
public record FullFeedback(Term term, Optional<CourseFile> course, Function<String, LabManifest> labs) {
    /** Why an assignment's full feedback has to wait, and how to release it; empty if it need not. */
    public Optional<String> whyHeld(String name, Instant now) {
        Optional<ZonedDateTime> stated =
                course.map(file -> file.publications().get(name)).flatMap(Publication::fullFeedbackFrom);
        if (stated.isPresent() && !stated.get().toInstant().isAfter(now)) {
            return Optional.empty();
        }
        for (String other : sharingTests(name)) {
            Map<String, Instant> own = new HashMap<>();
            for (Mark mark : term.marks(other)) {
                mark.basis().deadline().ifPresent(time -> own.put(mark.student().id(), time));
            }
            Optional<ZonedDateTime> end = new LastDeadline(
                            term.policy(),
                            other,
                            term.settings(other).sectionDue().values())
                    .withLateDays(own);
            if (end.isEmpty() || !end.get().toInstant().isBefore(now)) {
                String until = end.map(time -> "until " + LastDeadline.text(time))
                        .orElse("at any time, because it has no deadline or no limit on late days");
                return Optional.of(("full feedback reveals hidden tests, and an attempt at %s can count %s. To release"
                                + " it earlier, set labs.%s.fullFeedbackFrom in the course file to a date")
                        .formatted(other, until, name));
            }
        }
        return Optional.empty();
    }

    private List<String> sharingTests(String name) {
        Stream<String> others = course.stream()
                .flatMap(file -> file.assignmentsOf(file.labOf(name)).stream())
                .filter(other -> !other.equals(name) && !Collections.disjoint(hiddenTests(name), hiddenTests(other)));
        return Stream.concat(Stream.of(name), others).toList();
    }

    private List<String> hiddenTests(String name) {
        return labs.apply(name).tests().stream()
                .filter(LabManifest.Test::isHidden)
                .map(LabManifest.Test::id)
                .toList();
    }
}
