package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.CourseFile;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The deadlines of one assignment in one version of the course file.
 *
 * @param listed those of the sections that have their own
 * @param declared the course's sections with their offsets; an ignored one has none
 */
record Deadlines(ZonedDateTime due, Map<String, ZonedDateTime> listed, Map<String, Optional<Duration>> declared) {
    /** The assignment must have a deadline. */
    Deadlines(CourseFile version, String name) {
        this(
                version.policy().due().get(name),
                version.labs().get(name).sectionDue(),
                version.policy().sections());
    }

    /** The deadlines of some sections, earliest first. Ignored and undeclared sections have none. */
    List<ZonedDateTime> candidates(Set<String> sections) {
        return sections.stream()
                .filter(name -> declared.isEmpty()
                        || declared.getOrDefault(name, Optional.empty()).isPresent())
                .map(name -> listed.getOrDefault(name, due))
                .distinct()
                .sorted()
                .toList();
    }

    /** The latest of the {@link #candidates}, or else {@code due}. */
    ZonedDateTime of(Set<String> sections) {
        return candidates(sections).stream().reduce(due, (_, later) -> later);
    }
}
