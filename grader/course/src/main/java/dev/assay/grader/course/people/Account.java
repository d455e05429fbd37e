package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Student;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A student as one source names them. Submissions are stored under accounts, and one person may have several.
 *
 * @param key the text form of an {@link Identifier}; unique in a store
 * @param name empty if unknown
 * @param email empty if unknown
 * @param aliases further identifiers that a class list or a platform gave, in text form
 * @param runs the runs that named this account; empty if it comes from a store of an earlier release
 * @param isListed whether it is a row of an imported class list
 */
public record Account(String key, String name, String email, Set<String> aliases, Set<Long> runs, boolean isListed) {

    /** Copies the sets. */
    public Account {
        aliases = Set.copyOf(aliases);
        runs = Set.copyOf(runs);
    }

    /** An account of which nothing is known but a student's id, name and address. */
    public static Account of(Student student) {
        String name = student.name().equals(student.id()) ? "" : student.name();
        return new Account(student.id(), name, student.email(), Set.of(), Set.of(), false);
    }

    /** Its key, its address and its aliases. */
    public List<Identifier> identifiers() {
        return Stream.concat(Stream.of(key, email), aliases.stream().sorted())
                .filter(text -> text.equals(key) || aliases.contains(text) || Identifier.isAddress(text))
                .distinct()
                .map(Identifier::parse)
                .toList();
    }

    /** The name, or the key where that is a name; empty if neither is. */
    public String fullName() {
        return name.isEmpty() && Identifier.parse(key).kind() == Identifier.Kind.NAME ? key : name;
    }

    /** Whether an address and a name show that this key was given to another person. */
    public boolean contradicts(String otherName, String otherEmail) {
        return Identifier.isAddress(email)
                && Identifier.isAddress(otherEmail)
                && !email.equalsIgnoreCase(otherEmail)
                && Names.areUnrelated(name, otherName);
    }
}
