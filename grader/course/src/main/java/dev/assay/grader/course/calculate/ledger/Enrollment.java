package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Matches accounts to people, with the links of the history and the {@code accounts} of the course file. */
final class Enrollment {
    private final Map<String, Account> accounts = new LinkedHashMap<>();
    private final Map<Pair, ClassList.Link> links = new LinkedHashMap<>();
    private final Map<String, String> conflicts = new TreeMap<>();
    private final ClassList classList;

    /** Two accounts in either order. */
    private record Pair(String first, String second) {
        static Pair of(String one, String other) {
            return one.compareTo(other) <= 0 ? new Pair(one, other) : new Pair(other, one);
        }
    }

    Enrollment(List<Account> stored, List<Entry> decisions, Map<String, CourseFile.StudentSettings> students) {
        stored.forEach(account -> accounts.put(account.key(), account));
        for (Entry entry : decisions) {
            if (entry.decision() instanceof Decision.Link(String from, String to)) {
                add(new ClassList.Link(from, to, true));
            } else if (entry.decision() instanceof Decision.Separate(String one, String other)) {
                add(new ClassList.Link(one, other, false));
            }
        }
        if (students.values().stream().anyMatch(student -> !student.accounts().isEmpty())) {
            addStatedAccounts(match(), students);
        }
        classList = match();
    }

    /** The latest decision about a pair counts. */
    private void add(ClassList.Link link) {
        links.put(Pair.of(link.from(), link.to()), link);
    }

    private ClassList match() {
        links.values().stream()
                .filter(link -> link.isSame() && accounts.containsKey(link.to()))
                .forEachOrdered(link -> accounts.putIfAbsent(link.from(), Account.of(Student.of(link.from()))));
        return new ClassList(accounts.values(), List.copyOf(links.values()));
    }

    private void addStatedAccounts(ClassList people, Map<String, CourseFile.StudentSettings> students) {
        Map<String, Set<Person>> claims = new TreeMap<>();
        students.forEach((text, settings) -> people.findOne(text, "")
                .ifPresent(person -> settings.accounts()
                        .forEach(alias -> claims.computeIfAbsent(
                                        people.findOne(alias, "")
                                                .map(owner -> owner.accountNamed(alias))
                                                .orElse(alias),
                                        _ -> new LinkedHashSet<>())
                                .add(person))));
        claims.forEach((key, claimants) -> {
            Person person = claimants.iterator().next();
            people.owner(key).filter(Person::isListed).ifPresent(claimants::add);
            boolean isSeparated = person.accounts().stream()
                    .map(own -> links.get(Pair.of(key, own.key())))
                    .anyMatch(link -> link != null && !link.isSame());
            if (claimants.size() > 1 || isSeparated) {
                claimants.forEach(one -> conflicts.put(one.key(), key));
            } else if (!key.equals(person.key())) {
                add(new ClassList.Link(key, person.key(), true));
            }
        });
    }

    ClassList classList() {
        return classList;
    }

    /** The accounts in the course file that were not linked, by the key of each person who may own them. */
    Map<String, String> conflicts() {
        return conflicts;
    }
}
