package dev.assay.grader.course;

import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A snapshot of a store in terms of people: who is in the course, and which submissions count for them. This is the one
 * place where accounts are resolved to people and where the history is applied.
 */
public final class Ledger {
    private final StoreDatabase database;
    private final Facts facts;
    private final List<Action> actions;
    private final ClassList classList;
    private final Set<String> dropped = new HashSet<>();
    private final SortedMap<String, LabLedger> labs = new TreeMap<>();
    private final Map<String, List<Attempt>> attempts = new ConcurrentHashMap<>();
    private final Map<String, Boolean> isFinished = new HashMap<>();
    private ClassList withWithdrawnRuns;

    Ledger(StoreDatabase database, History history) {
        this.database = database;
        Set<Long> withdrawnRuns = history.withdrawnRuns();
        List<Action> inForce = Action.inForce(history.actions());
        facts = new Facts(database, withdrawnRuns);
        classList = new ClassList(facts.accounts(), links(inForce));
        actions = inForce.stream()
                .map(action -> action.forAccount(current(action.account(), inForce)))
                .toList();
        database.forEach("select id, lab, finished from run order by id", row -> {
            if (!withdrawnRuns.contains(row.getLong(1))) {
                isFinished.put(row.getString(2), row.getInt(3) == 1);
            }
        });
        actions.stream()
                .filter(action -> action.kind() == Action.Kind.DROP)
                .forEach(action -> classList.owner(action.account()).ifPresent(person -> dropped.add(person.id())));
        Set<String> ids = new TreeSet<>(facts.labs());
        ids.addAll(database.query("select distinct lab from handin", row -> row.getString(1)));
        ids.forEach(id -> labs.put(id, new LabLedger(database, id, facts, classList, actions, withdrawnRuns)));
    }

    /**
     * An account that still exists, of the person who had this one. A decision about a student must outlive the
     * withdrawal of the run that gave the student's id.
     */
    private synchronized String current(String account, List<Action> inForce) {
        if (account.isEmpty() || classList.owner(account).isPresent()) {
            return account;
        }
        if (withWithdrawnRuns == null) {
            withWithdrawnRuns = new ClassList(new Facts(database, Set.of()).accounts(), links(inForce));
        }
        return withWithdrawnRuns.owner(account).stream()
                .flatMap(person -> person.accounts().stream())
                .map(Account::key)
                .filter(key -> classList.owner(key).isPresent())
                .findFirst()
                .orElse(account);
    }

    /** Whether the latest run for a lab was interrupted, or is still going on. */
    public boolean isUnfinished(String labId) {
        return !isFinished.getOrDefault(labId, true);
    }

    /** The latest decision about each pair of accounts. */
    static List<ClassList.Link> links(List<Action> actions) {
        Map<Set<String>, ClassList.Link> links = new LinkedHashMap<>();
        for (Action action : actions) {
            if (action.kind() == Action.Kind.MERGE || action.kind() == Action.Kind.SEPARATE) {
                links.put(
                        new HashSet<>(List.of(action.account(), action.value())),
                        new ClassList.Link(action.account(), action.value(), action.kind() == Action.Kind.MERGE));
            }
        }
        return List.copyOf(links.values());
    }

    /** Everyone in the store, including dropped students. */
    public ClassList classList() {
        return classList;
    }

    /** The people who get grades, sorted by id. */
    public List<Person> people() {
        return classList.people().stream()
                .filter(person -> !isDropped(person.id()))
                .filter(person -> labs.values().stream().noneMatch(lab -> lab.isTeamName(person.id()))
                        || labs.values().stream()
                                .anyMatch(lab -> lab.submissions().containsKey(person.id())))
                .toList();
    }

    /** The students who get grades, sorted by id. */
    public List<Student> students() {
        return people().stream().map(Person::student).toList();
    }

    /** Whether a student has left the course. */
    public boolean isDropped(String studentId) {
        return dropped.contains(studentId);
    }

    /** The ids of the labs that have submissions, sorted. */
    public List<String> labs() {
        return labs.entrySet().stream()
                .filter(lab -> !lab.getValue().submissions().isEmpty()
                        || !lab.getValue().waiting().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The actions that have not been undone, oldest first. */
    public List<Action> actions() {
        return actions;
    }

    /** All submissions for a lab by student id, latest last, including withdrawn ones and those of dropped students. */
    public Map<String, List<Submission>> submissions(String labId) {
        return labs.containsKey(labId)
                ? Collections.unmodifiableMap(labs.get(labId).submissions())
                : Map.of();
    }

    /** A student's submissions for a lab that are not withdrawn, latest last. */
    public List<Submission> counted(String labId, String studentId) {
        return submissions(labId).getOrDefault(studentId, List.of()).stream()
                .filter(submission -> submission.withdrawal().isEmpty())
                .toList();
    }

    /** The ids of students with a submission that is not graded yet. */
    public Set<String> waiting(String labId) {
        return labs.containsKey(labId)
                ? labs.get(labId).waiting().stream()
                        .filter(id -> !isDropped(id))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** The people for whom the submissions of an account count in a lab. */
    public List<Person> recipients(String labId, String account) {
        return labs.containsKey(labId)
                ? labs.get(labId).recipients(account)
                : classList.owner(account).stream().toList();
    }

    /** What the platform last said about a person in a lab; empty if nothing. */
    public Optional<String> fact(String labId, Person person, Fact.Kind kind) {
        return facts.latest(labId, person, kind);
    }

    /** The name of a person's group in a lab; empty if they work alone. */
    public Optional<String> group(String labId, Person person) {
        return fact(labId, person, Fact.Kind.TEAM).or(() -> fact(labId, person, Fact.Kind.GROUP));
    }

    /** The members of each group in a lab, by the group's name. */
    public Map<String, List<Person>> groups(String labId) {
        return people().stream()
                .filter(person -> group(labId, person).isPresent())
                .collect(Collectors.groupingBy(person -> group(labId, person).orElseThrow()));
    }

    /** The attempts that count in a lab, by student and time. Attempts without a time come first. */
    public List<Attempt> attempts(String labId) {
        return attempts.computeIfAbsent(labId, this::readAttempts);
    }

    /**
     * The attempts to compare for copying: each student's latest readable one, sorted by student id. Of the members of
     * a group who share a submission, only the first is included.
     */
    public List<Attempt> latestByGroup(String labId) {
        SortedMap<String, Attempt> latest = new TreeMap<>();
        attempts(labId).stream()
                .filter(attempt -> !attempt.submission().startsWith(ClassStore.UNREAD))
                .forEach(attempt -> latest.put(attempt.student().id(), attempt));
        Set<List<String>> seen = new HashSet<>();
        List<Attempt> distinct = new ArrayList<>();
        latest.forEach((id, attempt) -> {
            Optional<String> group = group(labId, classList.withId(id).orElseThrow());
            if (group.isEmpty() || seen.add(List.of(group.get(), attempt.submission()))) {
                distinct.add(attempt);
            }
        });
        return distinct;
    }

    private record Grade(StoredScore score, Attempt.Cost cost) {}

    private List<Attempt> readAttempts(String labId) {
        Map<String, Map<String, String>> chains = new HashMap<>();
        database.forEach(
                """
                select distinct f.submission, f.test, f.chain
                from handin h
                join failure f on f.submission = h.submission and f.lab_digest = h.lab_digest and f.grader = h.grader
                    and f.jdk = h.jdk
                where h.lab = ?""",
                row -> chains.computeIfAbsent(row.getString(1), _ -> new HashMap<>())
                        .put(row.getString(2), row.getString(3)),
                labId);
        Map<List<String>, Grade> grades = new HashMap<>();
        database.forEach(
                """
                select g.submission, g.score_digest, g.score_json, g.millis, g.fuel
                from (select distinct submission, lab_digest, grader, jdk, score_digest from handin where lab = ?) h
                join grade g on g.submission = h.submission and g.lab_digest = h.lab_digest and g.grader = h.grader
                    and g.jdk = h.jdk and g.score_digest = h.score_digest""",
                row -> grades.put(
                        List.of(row.getString(1), row.getString(2)),
                        new Grade(StoredScore.read(row.getBytes(3)), new Attempt.Cost(row.getLong(4), row.getLong(5)))),
                labId);
        Map<List<String>, List<Correction>> corrections = corrections(labId).stream()
                .collect(Collectors.groupingBy(one -> List.of(one.studentId(), one.submission())));
        List<Attempt> all = new ArrayList<>();
        for (Person person : people()) {
            for (Submission submission : counted(labId, person.id())) {
                // A concurrent regrade may have replaced the grade since this snapshot was taken.
                Grade grade = Optional.ofNullable(grades.get(List.of(submission.digest(), submission.scoreDigest())))
                        .orElseGet(() -> new Grade(StoredScore.read(scoreJson(submission)), new Attempt.Cost(0, 0)));
                all.add(new Attempt(
                        person.student(),
                        submission.submittedAt(),
                        submission.digest(),
                        grade.score(),
                        grade.cost(),
                        chains.getOrDefault(submission.digest(), Map.of()),
                        Correction.inForce(
                                corrections.getOrDefault(List.of(person.id(), submission.digest()), List.of()))));
            }
        }
        return List.copyOf(all);
    }

    /** All corrections in a lab under the ids of people, by student, latest last. */
    public List<Correction> corrections(String labId) {
        return new CorrectionTable(database)
                .of(labId).stream()
                        .map(one -> one.of(classList
                                .owner(current(one.studentId(), actions))
                                .map(Person::id)
                                .orElse(one.studentId())))
                        .sorted(Comparator.comparing(Correction::studentId).thenComparing(Correction::time))
                        .toList();
    }

    /**
     * The score.json of a submission.
     *
     * @throws StoreException if the store does not have it
     */
    public byte[] scoreJson(Submission submission) {
        return database
                .query(
                        "select score_json from grade where submission = ? and score_digest = ?",
                        row -> row.getBytes(1),
                        submission.digest(),
                        submission.scoreDigest())
                .stream()
                .findFirst()
                .orElseThrow(() -> new StoreException(
                        "the score of submission %s is missing from the grade database; run `assay class grade` again"
                                .formatted(Submission.abbreviate(submission.digest())),
                        null));
    }
}
