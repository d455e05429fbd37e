package dev.assay.grader.course;

import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Identifier;
import dev.assay.grader.course.people.Names;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.score.GradeInputs;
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
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The submissions for one lab, assigned to people after runs, groups and the instructor's actions are applied. */
final class LabLedger {
    private static final Comparator<Stored> LATEST_LAST = Comparator.comparingLong(Stored::sequence)
            .thenComparingLong(Stored::run)
            .thenComparing(Stored::isLatest)
            .thenComparing(stored -> stored.key().submission())
            .thenComparing(Stored::account);

    private final String labId;
    private final Facts facts;
    private final ClassList classList;
    private final Map<String, List<Person>> byGroupAccount = new HashMap<>();
    private final Map<String, List<Person>> teams = new HashMap<>();
    private final Map<String, List<Submission>> submissions = new TreeMap<>();
    private final Set<String> waiting = new TreeSet<>();
    private final Set<String> teamNames = new HashSet<>();

    /** A row of the table handin, with the latest run that delivered it. */
    private record Stored(
            String account,
            GradeKey key,
            String scoreDigest,
            Optional<Instant> time,
            boolean isLatest,
            long run,
            long sequence,
            String origin) {}

    private record Delivered(long run, long sequence, String origin) {}

    LabLedger(
            StoreDatabase database,
            String labId,
            Facts facts,
            ClassList classList,
            List<Action> actions,
            Set<Long> withdrawnRuns) {
        this.labId = labId;
        this.facts = facts;
        this.classList = classList;
        if (facts.labs().contains(labId)) {
            for (Person person : classList.people()) {
                facts.latest(labId, person, Fact.Kind.GROUP_ACCOUNT).ifPresent(key -> add(byGroupAccount, key, person));
                facts.latest(labId, person, Fact.Kind.TEAM).ifPresent(name -> add(teams, name, person));
            }
        }
        Map<String, List<Action>> decisions = new HashMap<>();
        actions.stream()
                .filter(action -> action.labId().equals(labId))
                .forEach(action ->
                        classList.owner(action.account()).ifPresent(person -> add(decisions, person.id(), action)));
        Map<String, List<Stored>> owned = new HashMap<>();
        for (Stored stored : read(database, withdrawnRuns)) {
            for (Person person : recipients(stored.account())) {
                if (stored.key().submission().equals(WaitingHandins.WAITING)) {
                    waiting.add(person.id());
                } else if (!isDraft(stored, person)) {
                    add(owned, person.id(), stored);
                }
            }
        }
        owned.forEach((id, rows) -> submissions.put(id, decide(rows, decisions.getOrDefault(id, List.of()))));
    }

    private static <T> void add(Map<String, List<T>> map, String key, T value) {
        map.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    private List<Stored> read(StoreDatabase database, Set<Long> withdrawnRuns) {
        // An empty value means that every run that delivered the submission is withdrawn or corrected.
        Map<List<Object>, Optional<Delivered>> deliveries = new HashMap<>();
        database.forEach(
                """
                select d.account, d.submission, d.submitted_at, d.run, d.replaced_by, d.sequence, d.origin
                from run r join delivery d on d.run = r.id where r.lab = ? order by r.id""",
                row -> {
                    List<Object> key = List.of(row.getString(1), row.getString(2), row.getLong(3));
                    boolean isReplaced = row.getLong(5) != 0 && !withdrawnRuns.contains(row.getLong(5));
                    if (isReplaced || withdrawnRuns.contains(row.getLong(4))) {
                        deliveries.putIfAbsent(key, Optional.empty());
                    } else {
                        deliveries.put(
                                key, Optional.of(new Delivered(row.getLong(4), row.getLong(6), row.getString(7))));
                    }
                },
                labId);
        Optional<Delivered> withoutRun = Optional.of(new Delivered(0, 0, ""));
        return database
                .query(
                        """
                        select h.student, h.submission, h.submitted_at, h.lab_digest, h.grader, h.jdk, h.score_digest,
                            l.submission
                        from handin h
                        left join latest l on l.lab = h.lab and l.student = h.student and l.submission = h.submission
                        where h.lab = ?""",
                        row -> {
                            String account = row.getString(1);
                            GradeKey key = new GradeKey(
                                    row.getString(2),
                                    new GradeInputs(row.getString(4), row.getString(5), row.getString(6)));
                            long time = row.getLong(3);
                            String scoreDigest = row.getString(7);
                            boolean isLatest = row.getString(8) != null;
                            return deliveries
                                    .getOrDefault(List.of(account, key.submission(), time), withoutRun)
                                    .map(by -> new Stored(
                                            account,
                                            key,
                                            scoreDigest,
                                            StoreDatabase.time(time),
                                            isLatest,
                                            by.run(),
                                            by.sequence(),
                                            by.origin()));
                        },
                        labId)
                .stream()
                .flatMap(Optional::stream)
                .toList();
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
    private boolean isDraft(Stored stored, Person person) {
        return stored.time().isEmpty()
                && Identifier.parse(stored.account()).kind() == Identifier.Kind.MOODLE
                && facts.latest(labId, person, Fact.Kind.STATUS).equals(Optional.of(PlatformStatus.DRAFT.name()));
    }

    /** One person's submissions, latest last, each once however many accounts have it. */
    private static List<Submission> decide(List<Stored> rows, List<Action> actions) {
        Set<String> timed = rows.stream()
                .filter(row -> row.time().isPresent())
                .map(row -> row.key().submission())
                .collect(Collectors.toSet());
        Map<List<Object>, Submission> distinct = new LinkedHashMap<>();
        for (Stored row : rows.stream().sorted(LATEST_LAST).toList()) {
            if (row.time().isEmpty() && timed.contains(row.key().submission())) {
                continue; // The same submission, before its time was known.
            }
            Submission submission = new Submission(
                    row.account(),
                    row.key(),
                    row.scoreDigest(),
                    row.time(),
                    latest(actions, Action.Kind.RETIME, row)
                            .map(action -> Instant.parse(action.value()))
                            .or(row::time),
                    row.origin(),
                    latest(actions, Action.Kind.WITHDRAW, row));
            List<Object> attempt = List.of(row.key().submission(), row.time());
            distinct.remove(attempt);
            distinct.put(attempt, submission);
        }
        return distinct.values().stream()
                .sorted(Comparator.comparing(one -> one.submittedAt().orElse(Instant.MIN)))
                .toList();
    }

    private static Optional<Action> latest(List<Action> actions, Action.Kind kind, Stored row) {
        return actions.reversed().stream()
                .filter(action -> action.kind() == kind
                        && action.subject().equals(row.key().submission()))
                .filter(action ->
                        action.submittedAt().isEmpty() || action.submittedAt().equals(row.time()))
                .findFirst();
    }

    /** Submissions by student id, including those that were withdrawn one by one. */
    Map<String, List<Submission>> submissions() {
        return submissions;
    }

    /** The ids of students with a submission that is not graded yet. */
    Set<String> waiting() {
        return waiting;
    }

    /** Whether an apparent student is only the name of a team. */
    boolean isTeamName(String id) {
        return teamNames.contains(id);
    }
}
