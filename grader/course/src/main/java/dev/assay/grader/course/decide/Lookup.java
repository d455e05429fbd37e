package dev.assay.grader.course.decide;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.lab.NearName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds what staff have named, or throws a {@link Refusal}. */
public final class Lookup {
    private Lookup() {}

    /** The one person with this id, alias, address or name. {@code labId} is empty unless one lab is meant. */
    public static Person person(ClassList people, String text, String labId) {
        List<Person> found = people.find(text, labId);
        if (found.isEmpty()) {
            String guess = NearName.question(
                    text, people.people().stream().map(Person::id).toList());
            throw new Refusal(Topic.STUDENT, "the grade database has no student \"%s\"%s".formatted(text, guess));
        }
        if (found.size() > 1) {
            String all = found.stream().map(one -> one.student().label()).collect(Collectors.joining(", "));
            throw new Refusal(Topic.STUDENT, "\"%s\" matches several students; use one of: %s".formatted(text, all));
        }
        return found.getFirst();
    }

    /** Returns if a name is that of an assignment of the course, or of one that has grades. */
    public static void requireAssignment(Ledger ledger, String name) {
        Optional<String> unknown = ledger.course().flatMap(file -> file.unknownName(name));
        if (unknown.isPresent() && !Term.of(ledger, List.of()).labs().contains(name)) {
            throw new Refusal(Topic.LAB, unknown.get());
        }
    }

    /** Returns if a lab has final grades. */
    public static void requireLab(Term term, String labId) {
        if (!term.labs().contains(labId)) {
            throw new Refusal(
                    Topic.LAB,
                    "nothing was graded for \"%s\"; the grade database has these labs: %s"
                            .formatted(labId, String.join(", ", term.labs())));
        }
    }

    /** The attempt that counts for a student; empty if none does. */
    public static Optional<Attempt> counted(Term term, String labId, String studentId) {
        return term.marks(labId).stream()
                .filter(mark -> mark.student().id().equals(studentId))
                .findFirst()
                .flatMap(Mark::attempt);
    }
}
