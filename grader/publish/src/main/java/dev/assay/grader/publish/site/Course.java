package dev.assay.grader.publish.site;

import dev.assay.grader.lab.LabManifest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a site knows about a course. It has no students and no key, so no page can show them.
 *
 * @param labs in the order in which the site lists them
 * @param now the time that decides which labs are released, and which deadlines have passed
 */
public record Course(String title, LateRules rules, List<Assignment> labs, Instant now) {
    /** Copies the list. */
    public Course {
        labs = List.copyOf(labs);
    }

    /**
     * One lab of the course.
     *
     * @param lab the lab as it is graded, with the course's overrides
     * @param hasOverrides whether its points may differ from those in the handout's source
     * @param testPoints what a full score is worth, in hundredths of a point
     * @param maxPoints what the lab is worth, in hundredths of a point
     * @param howToSubmit plain text
     */
    public record Assignment(
            LabManifest lab,
            boolean hasOverrides,
            int testPoints,
            int maxPoints,
            Optional<ZonedDateTime> release,
            Optional<ZonedDateTime> due,
            Optional<String> howToSubmit) {

        /** The path of the student project in the site. */
        public String download() {
            return "downloads/%s.zip".formatted(lab.id());
        }
    }

    /**
     * The rules that apply to all students.
     *
     * @param countsBest whether the best attempt counts, instead of the last
     * @param freeDays late days without a penalty, for the whole course
     * @param percentPerDay the penalty for each further day, from 0 to 100
     * @param maxDays attempts that are later do not count; empty if there is no limit
     */
    public record LateRules(
            boolean countsBest,
            Duration grace,
            int freeDays,
            int maxFreeDaysPerLab,
            int percentPerDay,
            Optional<Integer> maxDays) {}

    /** Whether students may see more of a lab than its title and release date. */
    public boolean isReleased(Assignment assignment) {
        return assignment
                .release()
                .filter(time -> time.toInstant().isAfter(now))
                .isEmpty();
    }

    /** The labs that students may see. */
    public List<Assignment> released() {
        return labs.stream().filter(this::isReleased).toList();
    }
}
