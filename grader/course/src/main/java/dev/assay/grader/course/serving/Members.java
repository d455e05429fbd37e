package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.calculate.SectionLists;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.Person;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who may use the course's server: the students on the current class list who are not dropped, and the declared staff.
 * A credential only names a key, and every request looks that key up here. So a person who leaves loses all access
 * without any credential being deleted. Safe for use by several threads.
 */
public final class Members {
    private final Ledger ledger;
    private final Map<Member, List<String>> keys = new LinkedHashMap<>();
    private final Map<String, Member> byKey = new HashMap<>();
    private SectionLists sections;

    /** The members according to a ledger's class list, history and course file. */
    public Members(Ledger ledger) {
        this.ledger = ledger;
        for (Person person : ledger.classList().people()) {
            List<Account> listed = ledger.listedAccounts(person);
            List<String> own = person.accounts().stream().map(Account::key).toList();
            boolean looksLikeStaff = own.stream().anyMatch(key -> key.startsWith(Member.Staff.KEY_PREFIX));
            // Two listed students whom only a guess has joined would see each other's work.
            boolean isGuessed = listed.size() > 1
                    && ledger.classList().notices().stream()
                            .anyMatch(notice ->
                                    notice.isJoined() && notice.people().contains(person));
            if (!listed.isEmpty() && !ledger.isDropped(person.id()) && !looksLikeStaff && !isGuessed) {
                // Students may have typed the addresses in a download, so only the class list's count here.
                String email = listed.stream()
                        .map(Account::email)
                        .filter(Identifier::isAddress)
                        .findFirst()
                        .orElse("");
                add(
                        new Member.Student(
                                listed.getFirst().key(),
                                person.id(),
                                person.student().name(),
                                email),
                        own);
            }
        }
        ledger.course().stream()
                .flatMap(course -> course.server().staff().stream())
                .map(Member.Staff::new)
                .forEach(staff -> add(staff, List.of(staff.key())));
    }

    private void add(Member member, List<String> ownKeys) {
        keys.put(member, ownKeys);
        ownKeys.forEach(key -> byKey.put(key, member));
    }

    /** The students by id, and then the staff in the order of the course file. */
    public List<Member> all() {
        return List.copyOf(keys.keySet());
    }

    /** The member with this key, or with a linked account that has it. */
    public Optional<Member> withKey(String key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** The keys of all of a member's accounts. After a link between accounts, credentials may have any of them. */
    public List<String> keysOf(Member member) {
        return withKey(member.key()).map(keys::get).orElse(List.of(member.key()));
    }

    /**
     * The member whose id, login or email address is exactly this value from an identity provider. Names never match.
     *
     * @return empty if nobody has the value, or if several do, such as a student and a member of staff
     */
    public Optional<Member> withClaim(String value) {
        List<Member> found = keys.keySet().stream()
                .filter(member -> !value.isEmpty() && claims(member).anyMatch(value::equals))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private Stream<String> claims(Member member) {
        return switch (member) {
            case Member.Staff staff -> Stream.of(staff.id(), staff.email());
            case Member.Student student ->
                ledger.listedAccounts(ledger.classList().owner(student.key()).orElseThrow()).stream()
                        .flatMap(account -> account.identifiers().stream())
                        .filter(one -> one.kind() == Identifier.Kind.ID || one.kind() == Identifier.Kind.EMAIL)
                        .map(Identifier::value);
        };
    }

    /**
     * The member whom an instructor means: a student by id, address or name, or staff by id or address. Where a student
     * has the same id, {@code staff:ID} and {@code student:ID} tell them apart.
     *
     * @throws Refusal if the text is unknown or ambiguous, or names a student who has no access
     */
    public Member named(String text) {
        Optional<Member> staff = keys.keySet().stream()
                .filter(member -> member instanceof Member.Staff && !text.isEmpty())
                .filter(member ->
                        List.of(member.key(), member.id(), member.email()).contains(text))
                .findFirst();
        if (staff.isEmpty()) {
            Person person = Lookup.person(ledger.classList(), text.replaceFirst("^student:", ""), "");
            String why = ledger.isDropped(person.id()) ? "is dropped" : "is not on the class list";
            return withKey(person.key())
                    .filter(Member.Student.class::isInstance)
                    .orElseThrow(() -> new Refusal(
                            Refusal.Topic.STUDENT,
                            "%s %s, and so cannot sign in"
                                    .formatted(person.student().label(), why)));
        }
        if (!ledger.classList().find(text, "").isEmpty()) {
            throw new Refusal(
                    Refusal.Topic.STUDENT,
                    "\"%s\" is both a student and a member of staff; write student:%s or %s"
                            .formatted(text, text, staff.get().key()));
        }
        return staff.get();
    }

    /** Whether staff may see and mark a student's work in an assignment. Instructors may for everybody. */
    public boolean mayMark(Member.Staff staff, String labId, String studentId) {
        Optional<Person> student = ledger.classList().withId(studentId);
        if (student.isEmpty() || staff.isInstructor()) {
            return student.isPresent();
        }
        List<String> own = staff.settings().sections();
        return staff.hasDutiesIn(labId) && (own.isEmpty() || sections().isInAny(student.get(), own));
    }

    private synchronized SectionLists sections() {
        if (sections == null) {
            sections = new SectionLists(ledger);
        }
        return sections;
    }
}
