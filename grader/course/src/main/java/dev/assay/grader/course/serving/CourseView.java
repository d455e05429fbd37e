package dev.assay.grader.course.serving;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.Reviews;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.lab.Installation;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The course at one moment. Requests read it, and never calculate grades. It is immutable, and may be a few seconds old.
 * It has hidden results and withheld grades, so students get their part only through {@link StudentDesk}.
 *
 * @param course the recorded course file, with its paths resolved against the course folder
 * @param program with the course's lab packs
 * @param labs by name, in the order of the course file
 * @param grades the marks of the {@code term} by student
 * @param objection why the recorded course file must not be served here, so that no upload is accepted
 */
public record CourseView(
        CourseFile course,
        Ledger ledger,
        Term term,
        Members members,
        Installation program,
        Map<String, ServedLab> labs,
        ShownGrades grades,
        Optional<String> objection,
        Instant calculatedAt) {

    /** The assignments by name, in the order of the course file. */
    public Map<String, Assignment> assignments() {
        Map<String, Assignment> all = new LinkedHashMap<>();
        labs.forEach((name, lab) -> all.put(name, lab.assignment()));
        return all;
    }

    /** Whether students may get an assignment: its release date has come, and nothing holds it back. */
    public boolean isReleased(String labId, Instant now) {
        return labs.containsKey(labId)
                && labs.get(labId).whyHeld().isEmpty()
                && course.publications()
                        .get(labId)
                        .release()
                        .filter(date -> date.toInstant().isAfter(now))
                        .isEmpty();
    }

    /** Whether students may use an assignment's page. Once work has arrived, a hold for a solution withholds only its files. */
    public boolean isShown(String labId, Instant now) {
        if (isReleased(labId, now)) {
            return true;
        }
        boolean staysOpen = labs.containsKey(labId)
                && !labs.get(labId).isStopped()
                && ledger.labs().contains(labId);
        return staysOpen
                && course.publications()
                        .get(labId)
                        .release()
                        .filter(date -> date.toInstant().isAfter(now))
                        .isEmpty();
    }

    /** The person on the class list that a member is; empty for staff, and for a student who has left. */
    public Optional<Person> student(Member member) {
        return members.withKey(member.key())
                .filter(Member.Student.class::isInstance)
                .flatMap(one -> ledger.classList().owner(one.key()));
    }

    /** The name of an account's owner, who may have left the course. */
    public String nameOf(String account) {
        return members.withKey(account)
                .map(Member::name)
                .or(() -> ledger.owner(account).map(person -> person.student().name()))
                .orElse("a former member");
    }

    /** The marks, comments and requests as the database has them now, which may be later than this view. */
    Reviews reviewsNow(ClassStore store) {
        return ledger.reviews()
                .with(store.history().entriesAfter(ledger.reviews().lastNumber()));
    }

    /** The time zone in which to show an assignment's times. */
    public ZoneId zone(String labId) {
        return course.zone()
                .or(() -> Optional.ofNullable(course.policy().due().get(labId)).map(ZonedDateTime::getZone))
                .orElse(ZoneOffset.UTC);
    }

    /** An assignment, if this member may know of it. Only instructors may before its release. */
    public Optional<ServedLab> lab(Member reader, String labId, Instant now) {
        boolean isInstructor = reader instanceof Member.Staff staff && staff.isInstructor();
        return isInstructor || isShown(labId, now) ? Optional.ofNullable(labs.get(labId)) : Optional.empty();
    }
}
