package dev.assay.grader.course;

import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Identifier;
import dev.assay.grader.course.people.Names;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The submissions for one lab, assigned to people after runs, groups and the instructor's actions are applied. */
final class LabLedger {
    private static final Comparator<Deliveries.Scored> LATEST_LAST = Comparator.comparingLong(
                    (Deliveries.Scored stored) -> stored.by().row().sequence())
            .thenComparingLong(stored -> stored.by().run().number())
            .thenComparingInt(stored -> stored.by().ordinal())
            .thenComparing(Deliveries.Scored::isLatest)
            .thenComparing(stored -> stored.key().submission())
            .thenComparing(Deliveries.Scored::account);

    private final String labId;
    private final Facts facts;
    private final ClassList classList;
    private final Map<String, List<Person>> byGroupAccount = new HashMap<>();
    private final Map<String, List<Person>> teams = new HashMap<>();
    private final Map<String, List<Submission>> submissions = new TreeMap<>();
    private final Map<String, List<Reading.Row>> waiting = new TreeMap<>();
    private final Set<String> teamNames = new HashSet<>();

    private final Deliveries deliveries;

    /** @param decisions the decisions about submissions in this lab, by student id */
    LabLedger(
            String labId, Deliveries deliveries, Facts facts, ClassList classList, Map<String, List<Entry>> decisions) {
        this.deliveries = deliveries;
        this.labId = labId;
        this.facts = facts;
        this.classList = classList;
        if (facts.labs().contains(labId)) {
            for (Person person : classList.people()) {
                facts.latest(labId, person, Fact.Kind.GROUP_ACCOUNT).ifPresent(key -> add(byGroupAccount, key, person));
                facts.latest(labId, person, Fact.Kind.TEAM).ifPresent(name -> add(teams, name, person));
            }
        }
        deliveries
                .ungraded()
                .forEach(row -> recipients(row.account()).forEach(person -> add(waiting, person.id(), row)));
        Map<String, List<Deliveries.Scored>> owned = new HashMap<>();
        for (Deliveries.Scored stored : deliveries.scored()) {
            recipients(stored.account()).stream()
                    .filter(person -> !isDraft(stored, person))
                    .forEach(person -> add(owned, person.id(), stored));
        }
        owned.forEach((id, rows) -> submissions.put(id, decide(rows, decisions.getOrDefault(id, List.of()))));
    }

    private static <T> void add(Map<String, List<T>> map, String key, T value) {
        map.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    Deliveries deliveries() {
        return deliveries;
    }

    /** The people for whom the submissions of an account count. */
    List<Person> recipients(String account) {
        if (byGroupAccount.containsKey(account)) {
            return byGroupAccount.get(account);
        }
        Optional<Person> owner = classList.owner(account);
        if (owner.isEmpty() || teams.isEmpty()) {
            return owner.stream().toList();
        }
        Person person = owner.get();
        return facts.latest(labId, person, Fact.Kind.TEAM)
                .map(teams::get)
                .or(() -> teamNamedLike(person))
                .orElse(List.of(person));
    }

    /** A folder, repository or Canvas file that is named after a team belongs to the members of that team. */
    private Optional<List<Person>> teamNamedLike(Person person) {
        if (person.isListed()) {
            return Optional.empty();
        }
        List<String> names = List.of(person.id(), person.student().name());
        List<String> found =
                names.stream().filter(teams::containsKey).distinct().toList();
        if (found.isEmpty()) {
            List<String> letters = names.stream().map(Names::letters).toList();
            found = teams.keySet().stream()
                    .filter(team -> letters.contains(Names.letters(team)))
                    .toList();
        }
        if (found.size() != 1) {
            return Optional.empty();
        }
        teamNames.add(person.id());
        return Optional.of(teams.get(found.getFirst()));
    }

    /** A download without its worksheet contains drafts, and gives them no time. */
    private boolean isDraft(Deliveries.Scored stored, Person person) {
        return stored.time().isEmpty()
                && Identifier.parse(stored.account()).kind() == Identifier.Kind.MOODLE
                && facts.latest(labId, person, Fact.Kind.STATUS).equals(Optional.of(PlatformStatus.DRAFT.name()));
    }

    /** One person's submissions, latest last, each once however many accounts have it. */
    private List<Submission> decide(List<Deliveries.Scored> rows, List<Entry> actions) {
        Set<String> timed = rows.stream()
                .filter(row -> row.time().isPresent())
                .map(row -> row.key().submission())
                .collect(Collectors.toSet());
        Map<List<Object>, Submission> distinct = new LinkedHashMap<>();
        for (Deliveries.Scored row : rows.stream().sorted(LATEST_LAST).toList()) {
            if (row.time().isEmpty() && timed.contains(row.key().submission())) {
                continue; // The same submission, before its time was known.
            }
            Optional<Entry> retiming = latest(actions, Decision.Retime.class, row);
            Submission submission = new Submission(
                    row.account(),
                    row.key(),
                    row.scoreDigest(),
                    row.time(),
                    retiming.map(entry -> ((Decision.Retime) entry.decision()).time())
                            .or(row::time),
                    deliveries.provenance(row),
                    retiming,
                    latest(actions, Decision.Withdraw.class, row));
            List<Object> attempt = List.of(row.key().submission(), row.time());
            distinct.remove(attempt);
            distinct.put(attempt, submission);
        }
        return distinct.values().stream()
                .sorted(Comparator.comparing(one -> one.submittedAt().orElse(Instant.MIN)))
                .toList();
    }

    private static Optional<Entry> latest(
            List<Entry> entries, Class<? extends Decision.AboutSubmission> kind, Deliveries.Scored row) {
        return entries.reversed().stream()
                .filter(entry -> kind.isInstance(entry.decision())
                        && kind.cast(entry.decision())
                                .submission()
                                .matches(row.key().submission(), row.time()))
                .findFirst();
    }

    /** Submissions by student id, including those that were withdrawn one by one. */
    Map<String, List<Submission>> submissions() {
        return submissions;
    }

    /** The attempts without a score, by student id. */
    Map<String, List<Reading.Row>> waiting() {
        return waiting;
    }

    /** Whether an apparent student is only the name of a team. */
    boolean isTeamName(String id) {
        return teamNames.contains(id);
    }
}
