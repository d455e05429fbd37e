package dev.assay.grader.course;

import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.Rubric;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.Collections;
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
    private final List<Entry> entries;
    private final List<Run> runs;
    private final List<Run> countingRuns;
    private final Map<List<Object>, Revision> revisions = new LinkedHashMap<>();
    private final Optional<CourseFile> course;
    private final Map<String, Rubric> rubrics = new TreeMap<>();
    private final Map<List<String>, String> settings = new HashMap<>();
    private final Enrollment enrollment;
    private final ClassList classList;
    private final Set<String> dropped = new HashSet<>();
    private final Map<String, Map<String, List<Entry>>> decisions = new HashMap<>();
    private final SortedMap<String, LabLedger> labs = new TreeMap<>();
    private final Map<String, List<Attempt>> attempts = new ConcurrentHashMap<>();
    private ClassList ofAllRuns;

    Ledger(StoreDatabase database, History history, Readings readings) {
        this.database = database;
        entries = Entry.inForce(history.entries());
        readings.revisions().forEach(one -> revisions.put(List.of(one.labId(), one.role()), one));
        course = revision("", Source.Role.COURSE).map(readings::content).map(CourseFile::stored);
        revisions.values().stream()
                .filter(one -> one.role() == Source.Role.RUBRIC)
                .forEach(one -> rubrics.put(one.labId(), Rubric.fromJson(readings.content(one))));
        database.forEach(
                "select lab, name, value from setting",
                row -> settings.put(List.of(row.getString(1), row.getString(2)), row.getString(3)));

        runs = readings.runs();
        Set<Long> withdrawn = history.withdrawnRuns();
        List<Run> kept =
                runs.stream().filter(run -> !withdrawn.contains(run.number())).toList();
        Set<Long> replaced = ReplacedRuns.among(
                kept, revisions.values().stream().map(Revision::number).collect(Collectors.toSet()));
        countingRuns =
                kept.stream().filter(run -> !replaced.contains(run.number())).toList();
        facts = new Facts(database, countingRuns, revision("", Source.Role.CLASS_LIST));
        Map<String, CourseFile.StudentSettings> students =
                course.map(CourseFile::students).orElse(Map.of());
        enrollment = new Enrollment(facts.accounts(), entries, students);
        classList = enrollment.classList();

        students.forEach((text, student) -> student.dropped()
                .flatMap(_ -> classList.findOne(text, ""))
                .ifPresent(person -> dropped.add(person.id())));
        for (Entry entry : entries) {
            if (entry.decision() instanceof Decision.Drop(String account)) {
                owner(account).ifPresent(person -> dropped.add(person.id()));
            } else if (entry.decision() instanceof Decision.AboutSubmission about) {
                String account = about.submission().account();
                decisions
                        .computeIfAbsent(about.submission().labId(), _ -> new TreeMap<>())
                        .computeIfAbsent(owner(account).map(Person::id).orElse(account), _ -> new ArrayList<>())
                        .add(entry);
            }
        }
        Set<String> ids = new TreeSet<>(database.query(
                "select lab from handin union select lab from run where lab <> ''", row -> row.getString(1)));
        ids.forEach(id -> labs.put(
                id,
                new LabLedger(
                        id, new Deliveries(database, id, runs, withdrawn, replaced), facts, classList, decisions(id))));
    }

    /** The person whom a decision is about. A decision must outlive the run that gave the student's id. */
    public Optional<Person> owner(String account) {
        return classList
                .owner(account)
                .or(() -> ofAllRuns().owner(account).stream()
                        .flatMap(person -> person.accounts().stream())
                        .flatMap(other -> classList.owner(other.key()).stream())
                        .findFirst());
    }

    /** The people as they would be if no run were withdrawn or replaced. */
    synchronized ClassList ofAllRuns() {
        if (ofAllRuns == null) {
            ofAllRuns = new Enrollment(new Facts(database, runs, Optional.empty()).accounts(), entries, Map.of())
                    .classList();
        }
        return ofAllRuns;
    }

    /** The course file as it was last recorded; empty if there never was one. */
    public Optional<CourseFile> course() {
        return course;
    }

    /** The revision that counts for a field of the course file. */
    public Optional<Revision> revision(String labId, Source.Role role) {
        return Optional.ofNullable(revisions.get(List.of(labId, role)));
    }

    /** The rubrics that the course file names, by lab. */
    public Map<String, Rubric> rubrics() {
        return Collections.unmodifiableMap(rubrics);
    }

    /** A recorded setting; empty if there is none, or if it was cleared. */
    public Optional<String> setting(String labId, String name) {
        return Optional.ofNullable(settings.get(List.of(labId, name))).filter(value -> !value.isEmpty());
    }

    /** The runs of a lab that are neither withdrawn nor replaced, oldest first. */
    public List<Run> runs(String labId) {
        return countingRuns.stream().filter(run -> run.labId().equals(labId)).toList();
    }

    /** The decisions about submissions in a lab, by student id, oldest first. */
    public Map<String, List<Entry>> decisions(String labId) {
        return decisions.getOrDefault(labId, Map.of());
    }

    /** An account that the course file gives to a person, but that contradicts another statement. */
    public Optional<String> disputedAccount(Person person) {
        return Optional.ofNullable(enrollment.conflicts().get(person.key()));
    }

    /** Whether only an earlier version of the class list has a person. */
    public boolean hasLeftList(Person person) {
        return facts.hasLeftList(person);
    }

    /** Every row that states a person's team in a lab, oldest first. The last one counts. */
    public List<Membership> memberships(String labId, Person person) {
        return facts.memberships(labId, person);
    }

    /** The attempts in a lab that have no score yet. */
    public List<Reading.Row> ungraded(String labId) {
        return labs.containsKey(labId)
                ? List.copyOf(labs.get(labId).deliveries().ungraded())
                : List.of();
    }

    /** Those of them that count for a student. */
    public List<Reading.Row> ungraded(String labId, String studentId) {
        return labs.containsKey(labId) ? labs.get(labId).waiting().getOrDefault(studentId, List.of()) : List.of();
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
    public List<Entry> entries() {
        return entries;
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
                ? labs.get(labId).waiting().keySet().stream()
                        .filter(id -> !isDropped(id))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** A lab's pushes on GitHub, oldest first. */
    public List<Pushes.Push> pushes(String labId) {
        return new Pushes(database).all(labId);
    }

    /** The repositories with pushes that could not be read, by the ids of the students whom they would count for. */
    public Map<String, List<Pushes.Repository>> unreadRepositories(String labId) {
        Map<String, List<Pushes.Repository>> unread = new HashMap<>();
        for (Pushes.Repository repository : new Pushes(database).repositories(labId)) {
            if (!repository.failure().isEmpty()) {
                recipients(labId, repository.account())
                        .forEach(person -> unread.computeIfAbsent(person.id(), _ -> new ArrayList<>())
                                .add(repository));
            }
        }
        return unread;
    }

    /** The renames that moved a repository to other people, by the ids of its earlier and its present owners. */
    public Map<String, List<Pushes.Rename>> renamedRepositories(String labId) {
        Map<String, List<Pushes.Rename>> renames = new HashMap<>();
        for (Pushes.Rename rename : new Pushes(database).renames(labId)) {
            Set<String> earlier = recipientIds(labId, rename.earlierAccount());
            Set<String> affected = recipientIds(labId, rename.account());
            if (!affected.equals(earlier)) {
                affected.addAll(earlier);
                affected.forEach(id ->
                        renames.computeIfAbsent(id, _ -> new ArrayList<>()).add(rename));
            }
        }
        return renames;
    }

    private Set<String> recipientIds(String labId, String account) {
        return recipients(labId, account).stream().map(Person::id).collect(Collectors.toCollection(HashSet::new));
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
        List<Correction> all = new ArrayList<>();
        decisions(labId)
                .forEach((id, own) -> own.forEach(entry -> {
                    if (entry.decision() instanceof Decision.Correct one) {
                        String digest = labs.containsKey(labId)
                                ? labs.get(labId).deliveries().currentDigest(one.submission())
                                : one.submission().digest();
                        all.add(new Correction(
                                labId,
                                id,
                                digest,
                                one.testId(),
                                one.points(),
                                entry.reason(),
                                entry.time(),
                                one.computed(),
                                entry.number()));
                    }
                }));
        return all;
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
