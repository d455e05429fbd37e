package dev.assay.grader.publish.site;

import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import dev.assay.grader.publish.Continuation;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Everything that a site knows about a course. It has no students and no key, so no page can show them.
 *
 * @param labs in the order in which the site lists them
 * @param heldBack the names of the assignments that wait for another's last deadline. That time may be one student's
 *     extension, so the site does not have it
 * @param now the time that decides which labs are released, and which deadlines have passed
 */
public record Course(String title, LateRules rules, List<Assignment> labs, Set<String> heldBack, Instant now) {
    /** Copies the list. */
    public Course {
        labs = List.copyOf(labs);
    }

    /**
     * One assignment of the course. Several may use the same lab.
     *
     * @param name its name in the course file, and that of its page and its download
     * @param ownTitle the title that the course gives it, as plain text
     * @param formerly its earlier names, oldest first
     * @param lab the lab as it is graded, with the course's overrides
     * @param handout turns the Markdown of the lab's handout, which may be empty, into this assignment's handout
     * @param testPoints what a full score is worth, in hundredths of a point
     * @param maxPoints what the lab is worth, in hundredths of a point
     * @param sectionDue the deadlines of the sections that have their own
     * @param howToSubmit plain text
     * @param server where {@code assay submit} uploads it; empty if there is no server, or it accepts no uploads
     */
    public record Assignment(
            String name,
            Optional<String> ownTitle,
            List<String> formerly,
            Optional<Continuation> continuation,
            LabManifest lab,
            Function<String, AssignedHandout> handout,
            int testPoints,
            int maxPoints,
            Optional<ZonedDateTime> release,
            Optional<ZonedDateTime> due,
            Map<String, ZonedDateTime> sectionDue,
            Optional<String> howToSubmit,
            Optional<URI> server) {

        /** The same assignment, which students upload to this server. */
        public Assignment uploadedTo(URI url) {
            return new Assignment(
                    name,
                    ownTitle,
                    formerly,
                    continuation,
                    lab,
                    handout,
                    testPoints,
                    maxPoints,
                    release,
                    due,
                    sectionDue,
                    howToSubmit,
                    Optional.of(url));
        }

        /** The path of the student project in the site. */
        public String download() {
            return "downloads/%s.zip".formatted(name);
        }

        /** Its own title, or else the lab's, followed by the assignment's name if that differs. */
        String title() {
            return named(lab.title());
        }

        String named(String title) {
            return ownTitle.orElse(name.equals(lab.id()) ? title : "%s (%s)".formatted(title, name));
        }
    }

    /**
     * The rules that apply to all students.
     *
     * @param countsBest whether the best attempt counts, instead of the last
     * @param freeDays late days without a penalty, for the whole course
     * @param percentPerDay the penalty for each further day, from 0 to 100
     * @param maxDays attempts that are later do not count; empty if there is no limit
     * @param maxPercent the cap on the penalty, from 0 to 100
     * @param byAssignment the rules of the assignments that have their own, by name
     */
    public record LateRules(
            boolean countsBest,
            Duration grace,
            int freeDays,
            int maxFreeDaysPerLab,
            int percentPerDay,
            Optional<Integer> maxDays,
            int maxPercent,
            boolean isLeftToCanvas,
            Map<String, LateRules> byAssignment) {}

    /** Whether students may see more of a lab than its title and release date. */
    public boolean isReleased(Assignment assignment) {
        return !heldBack.contains(assignment.name())
                && assignment
                        .release()
                        .filter(time -> time.toInstant().isAfter(now))
                        .isEmpty();
    }

    /** The labs that students may see. */
    public List<Assignment> released() {
        return labs.stream().filter(this::isReleased).toList();
    }

    /** The ids of the labs that it uses, which decide the attachments that are published. */
    public Attachments.Labs labIds() {
        return new Attachments.Labs(ids(released()), ids(labs));
    }

    private static Set<String> ids(List<Assignment> assignments) {
        return assignments.stream().map(one -> one.lab().id()).collect(Collectors.toSet());
    }
}
