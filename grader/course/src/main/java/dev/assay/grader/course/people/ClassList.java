package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Student;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The people in a course, each with one id and all their accounts. */
public final class ClassList {
    private final SortedMap<String, Person> people = new TreeMap<>();
    private final Map<String, Person> owners = new HashMap<>();
    private final Map<String, Set<Person>> byValue = new HashMap<>();
    private final Map<String, List<Person>> byName = new HashMap<>();
    private final List<Notice> notices = new ArrayList<>();

    /**
     * An instructor's decision about two accounts.
     *
     * @param to the account whose id is kept if they are the same person
     * @param isSame true if they are one person, false if they must never be matched
     */
    public record Link(String from, String to, boolean isSame) {}

    /**
     * Something that the instructor should check.
     *
     * @param isJoined whether the accounts were matched on weak evidence; otherwise they were kept apart
     * @param accounts those that were matched; empty if they were kept apart
     * @param shared the address, id or name that they have in common
     */
    public record Notice(boolean isJoined, List<Person> people, List<Identifier> accounts, Identifier shared) {
        /** The accounts or students that it is about, and what they share. */
        public String subject() {
            String common = switch (shared.kind()) {
                        case EMAIL -> "the address ";
                        case NAME -> "the name ";
                        default -> "the id ";
                    }
                    + shared.value();
            return isJoined
                    ? "%s (by %s)"
                            .formatted(
                                    accounts.stream().map(Identifier::toString).collect(Collectors.joining(" and ")),
                                    common)
                    : "%s (who share %s)"
                            .formatted(
                                    people.stream()
                                            .map(one -> one.student().label())
                                            .collect(Collectors.joining(" and ")),
                                    common);
        }
    }

    /** Matches accounts. The result does not depend on their order. Links to unknown accounts are ignored. */
    public ClassList(Collection<Account> accounts, List<Link> links) {
        Matching matching = new Matching(accounts, links);
        Set<String> mergedAway =
                links.stream().filter(Link::isSame).map(Link::from).collect(Collectors.toSet());
        List<List<Account>> groups = matching.clusters().stream()
                .map(cluster -> cluster.accounts().stream()
                        .sorted(bestIdFirst(mergedAway))
                        .toList())
                .toList();
        Map<String, Long> uses = groups.stream()
                .flatMap(group -> possibleIds(group.getFirst()).distinct())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        for (List<Account> group : groups) {
            Account first = group.getFirst();
            String id = possibleIds(first)
                    .filter(one -> uses.get(one) == 1)
                    .findFirst()
                    .orElse(first.key());
            add(new Person(new Student(id, name(group).orElse(id), email(group)), group));
        }
        matching.findings().stream()
                .flatMap(finding -> notice(finding, matching).stream())
                .distinct()
                .forEach(notices::add);
    }

    private void add(Person person) {
        people.put(person.id(), person);
        byName.computeIfAbsent(Names.key(person.student().name()), _ -> new ArrayList<>())
                .add(person);
        person.accounts().forEach(account -> owners.put(account.key(), person));
        person.identifiers()
                .forEach(one -> byValue.computeIfAbsent(one.folded(), _ -> new LinkedHashSet<>())
                        .add(person));
    }

    private static Comparator<Account> bestIdFirst(Set<String> mergedAway) {
        return Comparator.comparing((Account account) -> mergedAway.contains(account.key()))
                .thenComparing(account -> !account.isListed())
                .thenComparing(account -> preferred(account).kind())
                .thenComparing(ClassList::isNamedAfterWholeFile)
                // Spreadsheets drop leading zeros, so the longer spelling is the original.
                .thenComparingInt(account -> -preferred(account).value().length())
                .thenComparing(Account::key, Comparator.reverseOrder());
    }

    private static boolean isNamedAfterWholeFile(Account account) {
        String id = Identifier.parse(account.key()).value();
        return account.identifiers().stream()
                .anyMatch(
                        one -> one.kind() == Identifier.Kind.FILE && one.value().equals(id));
    }

    /** A Moodle number is valid in one assignment only, so the address makes the better id. */
    private static Identifier preferred(Account account) {
        Identifier key = Identifier.parse(account.key());
        return key.kind() == Identifier.Kind.MOODLE && Identifier.isAddress(account.email())
                ? Identifier.parse(account.email())
                : key;
    }

    /** The shortest form first; a longer one is used where two people would get the same id. */
    private static Stream<String> possibleIds(Account account) {
        return Stream.of(
                preferred(account).value(), Identifier.parse(account.key()).toString(), account.key());
    }

    private static Optional<String> name(List<Account> group) {
        // Canvas downloads have names without spaces, and Moodle downloads drop punctuation.
        return group.stream()
                .filter(account -> !account.name().isEmpty())
                .min(Comparator.comparing((Account account) -> !account.isListed())
                        .thenComparing(account -> account.email().isEmpty())
                        .thenComparing(account -> !account.name().contains(" ")))
                .map(Account::name);
    }

    private static String email(List<Account> group) {
        return group.stream()
                .map(Account::email)
                .filter(email -> !email.isEmpty())
                .min(Comparator.comparing(email -> !Identifier.isAddress(email)))
                .orElse("");
    }

    private Optional<Notice> notice(Matching.Finding finding, Matching matching) {
        List<Person> involved =
                finding.keys().stream().map(owners::get).distinct().toList();
        if (finding.isJoined()) {
            return Optional.of(new Notice(
                    true,
                    involved,
                    finding.keys().stream().map(Identifier::parse).toList(),
                    finding.shared()));
        }
        boolean isDecided = involved.stream()
                .allMatch(one -> involved.stream()
                        .allMatch(two -> one.equals(two) || matching.areSeparated(one.key(), two.key())));
        return isDecided ? Optional.empty() : Optional.of(new Notice(false, involved, List.of(), finding.shared()));
    }

    /** Everyone, sorted by id. */
    public List<Person> people() {
        return List.copyOf(people.values());
    }

    /** The person with exactly this id. */
    public Optional<Person> withId(String id) {
        return Optional.ofNullable(people.get(id));
    }

    /** The person who has the account with this key. */
    public Optional<Person> owner(String key) {
        return Optional.ofNullable(owners.get(key));
    }

    /** The people who have an identifier of the same kind and scope, ignoring capitals and leading zeros. */
    public List<Person> with(Identifier wanted) {
        return withValue(
                wanted, one -> one.kind() == wanted.kind() && one.scope().equals(wanted.scope()));
    }

    private List<Person> withValue(Identifier wanted, Predicate<Identifier> fits) {
        return byValue.getOrDefault(wanted.folded(), Set.of()).stream()
                .filter(person -> person.identifiers().stream()
                        .anyMatch(one -> one.folded().equals(wanted.folded()) && fits.test(one)))
                .toList();
    }

    /**
     * The people that an instructor may mean by an id, an alias, an address or a name.
     *
     * @param labId the lab whose Moodle numbers are meant; empty for those of any lab
     * @return one person if the text is clear, none if it is unknown, several if it is ambiguous
     */
    public List<Person> find(String text, String labId) {
        Optional<Person> exact = withId(text).or(() -> owner(text));
        if (exact.isPresent()) {
            return List.of(exact.get());
        }
        Identifier wanted = Identifier.parse(text);
        List<Person> found = with(wanted);
        if (found.isEmpty() && wanted.kind() == Identifier.Kind.ID) {
            found = withValue(
                    wanted,
                    one -> labId.isEmpty()
                            || one.scope().isEmpty()
                            || one.scope().equals(labId));
        }
        if (found.isEmpty() && wanted.kind() == Identifier.Kind.NAME) {
            found = List.copyOf(byName.getOrDefault(Names.key(text), List.of()));
        }
        // Brightspace's exports put "#" before every id.
        return found.isEmpty() && text.matches("#[^#]+") ? find(text.substring(1), labId) : found;
    }

    /** The person that {@link #find} returns; empty if the text is unknown or ambiguous. */
    public Optional<Person> findOne(String text, String labId) {
        return Optional.of(find(text, labId)).filter(found -> found.size() == 1).map(List::getFirst);
    }

    /** Matches that rest on weak evidence, and accounts that may be one person but were not matched. */
    public List<Notice> notices() {
        return List.copyOf(notices);
    }
}
