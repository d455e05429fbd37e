package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The marks, comments and regrade requests of a ledger, by student, and which labs' marks are published. A page adds
 * {@linkplain #with newer actions}, so that it shows what was just saved. Safe for use by several threads.
 */
public final class Reviews {
    private static final String NOBODY = "";

    private final Ledger ledger;
    private final List<Entry> stored;
    private final List<Entry> newer;
    private final Map<String, Map<String, List<Entry>>> byLab;

    /** The undos and publications, oldest first. */
    private final List<Entry> switches;

    /** The numbers of the actions that are undone. */
    private final Set<Long> undone = new HashSet<>();

    Reviews(Ledger ledger, List<Entry> history) {
        this(ledger, history, new ConcurrentHashMap<>(), List.of(), List.of());
    }

    private Reviews(
            Ledger ledger,
            List<Entry> stored,
            Map<String, Map<String, List<Entry>>> byLab,
            List<Entry> knownSwitches,
            List<Entry> newer) {
        this.ledger = ledger;
        this.stored = stored;
        this.byLab = byLab;
        this.newer = newer;
        Stream<Entry> found = (newer.isEmpty() ? stored : newer)
                .stream()
                        .filter(one ->
                                one.decision() instanceof Decision.Undo || one.decision() instanceof Decision.Publish);
        switches = Stream.concat(knownSwitches.stream(), found).toList();
        for (Entry entry : Entry.inForce(switches)) {
            if (entry.decision() instanceof Decision.Undo(long number)) {
                undone.add(number);
            }
        }
    }

    /** The number of the last action that the ledger has; 0 if it has none. */
    public long lastNumber() {
        return stored.isEmpty() ? 0 : stored.getLast().number();
    }

    /** A ledger's reviews together with all actions after its {@link #lastNumber}. */
    public Reviews with(List<Entry> actions) {
        return actions.isEmpty() ? this : new Reviews(ledger, stored, byLab, switches, actions);
    }

    /** The action that has published a lab's marks; empty if they are hidden. */
    public Optional<Entry> publication(String labId) {
        return switches.stream()
                .filter(one -> one.decision().equals(new Decision.Publish(labId)) && isInForce(one))
                .findFirst();
    }

    /** Whether an action has not been undone. */
    public boolean isInForce(Entry entry) {
        return !undone.contains(entry.number());
    }

    /** A student's {@link Decision.Review}s in a lab, oldest first, including undone ones. */
    public List<Entry> history(String labId, String studentId) {
        Stream<Entry> known = byLab.computeIfAbsent(labId, this::index).getOrDefault(studentId, List.of()).stream();
        Stream<Entry> added = newer.stream()
                .filter(one -> one.decision() instanceof Decision.Review review
                        && review.labId().equals(labId)
                        && students(review).anyMatch(person -> person.id().equals(studentId)));
        return Stream.concat(known, added).toList();
    }

    /** The same without those that are undone. */
    public List<Entry> inForce(String labId, String studentId) {
        return history(labId, studentId).stream().filter(this::isInForce).toList();
    }

    /** The actions in force that are about nobody, because no source has their account any longer. */
    public List<Entry> unclaimed(String labId) {
        return byLab.computeIfAbsent(labId, this::index).getOrDefault(NOBODY, List.of()).stream()
                .filter(this::isInForce)
                .toList();
    }

    private Map<String, List<Entry>> index(String labId) {
        Map<String, List<Entry>> byStudent = new HashMap<>();
        for (Entry entry : stored) {
            if (entry.decision() instanceof Decision.Review review
                    && review.labId().equals(labId)) {
                List<String> ids = students(review).map(Person::id).toList();
                for (String id : ids.isEmpty() ? List.of(NOBODY) : ids) {
                    byStudent.computeIfAbsent(id, _ -> new ArrayList<>()).add(entry);
                }
            }
        }
        return byStudent;
    }

    /** Whom an action is about. A request is personal, and marks count for the group that shares the marked attempt. */
    private Stream<Person> students(Decision.Review review) {
        String labId = review.labId();
        Stream<Person> owner = ledger.owner(review.account()).stream();
        if (!(review instanceof Decision.Marking)) {
            return owner;
        }
        List<Person> recipients = Stream.concat(ledger.recipients(labId, review.account()).stream(), owner)
                .toList();
        return (recipients.isEmpty() ? ofMoodleGroup(labId, review.account()) : recipients.stream())
                .flatMap(person -> Stream.concat(
                        Stream.of(person),
                        ledger.group(labId, person).stream()
                                .flatMap(name -> ledger.groups(labId).getOrDefault(name, List.of()).stream())))
                .distinct();
    }

    /** The key of a group in Moodle has its name and the assignment's, which can both change. Its number stays. */
    private Stream<Person> ofMoodleGroup(String labId, String account) {
        Identifier marked = Identifier.parse(account);
        if (marked.kind() != Identifier.Kind.MOODLE) {
            return Stream.empty();
        }
        return ledger.classList().people().stream()
                .filter(person -> ledger.fact(labId, person, Fact.Kind.GROUP_ACCOUNT)
                        .map(Identifier::parse)
                        .filter(group -> group.value().equals(marked.value()))
                        .isPresent());
    }
}
