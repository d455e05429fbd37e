package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import java.util.List;

/**
 * One student with all their accounts.
 *
 * @param student the id, name and address that commands show
 * @param accounts at least one; the first is the one that gave the id
 */
public record Person(Student student, List<Account> accounts) {

    /** Copies the list. */
    public Person {
        accounts = List.copyOf(accounts);
    }

    /** The id that commands show. It is unique in a class list. */
    public String id() {
        return student.id();
    }

    /** The key under which a decision about this person is stored. */
    public String key() {
        return accounts.getFirst().key();
    }

    /** Whether an imported class list has this person. */
    public boolean isListed() {
        return accounts.stream().anyMatch(Account::isListed);
    }

    /** The identifiers of all accounts. */
    public List<Identifier> identifiers() {
        return accounts.stream()
                .flatMap(account -> account.identifiers().stream())
                .distinct()
                .toList();
    }

    /** The key of the account that a text names among this person's, or else of their first account. */
    public String accountNamed(String text) {
        return accounts.stream()
                .map(Account::key)
                .filter(key -> Identifier.parse(key)
                        .toString()
                        .equals(Identifier.parse(text).toString()))
                .findFirst()
                .orElse(key());
    }
}
