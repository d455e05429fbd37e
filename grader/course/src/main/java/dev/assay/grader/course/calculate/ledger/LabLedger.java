package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.PlatformStatus;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The submissions for one lab, assigned to people after runs, groups and the instructor's actions are applied. */
final class LabLedger {
    private final String labId;
    private final Facts facts;
    private final ClassList classList;
    private final Map<String, List<Person>> byGroupAccount = new HashMap<>();
    private final Map<String, List<Person>> teams = new HashMap<>();
    private final Map<String, List<Attempt>> submissions = new TreeMap<>();
    private final Map<String, List<Submission>> waiting = new TreeMap<>();
    private final Set<String> teamNames = new HashSet<>();

    private final Snapshot.Lab lab;
    private final List<PushHistory.Item> pushHistory;
    private final Set<Submission.Key> pushed;
    private final Map<Submission.Key, PushHistory.Item> changes = new HashMap<>();
    private final Deliveries deliveries;
    private final Receipts receipts;
    private final Function<String, Optional<String>> settings;
    private final List<Decision.Repair> repairs;
    private final Set<Submission> ungradedRepairs = new LinkedHashSet<>();
    private final Map<String, List<Entry>> decisions;

    /** What makes two deliveries one attempt. The upload's key is empty if there is a time. */
    private record Version(String digest, Optional<Instant> time, String upload) {
        static Version of(String digest, Submission row, String upload) {
            return new Version(digest, row.submittedAt(), row.submittedAt().isEmpty() ? upload : "");
        }
    }

    /**
     * @param decisions the decisions about submissions in this lab, by student id
     * @param unfiled the uploads that are in no run yet; their students wait for them
     */
    LabLedger(
            String labId,
            Snapshot.Lab lab,
            List<PushHistory.Item> pushHistory,
            Deliveries deliveries,
            Facts facts,
            ClassList classList,
            Map<String, List<Entry>> decisions,
            Receipts receipts,
            Function<String, Optional<String>> settings,
            List<Decision.Repair> repairs,
            List<Submission> unfiled) {
        this.receipts = receipts;
        this.settings = settings;
        this.repairs = repairs;
        this.lab = lab;
        this.pushHistory = pushHistory;
        pushed = lab.pushes().stream().map(Push::key).collect(Collectors.toSet());
        pushHistory.stream()
                .filter(item -> item.kind() != PushHistory.Kind.UNCHANGED)
                .forEach(item -> changes.merge(
                        item.push().key(), item, (old, next) -> next.kind() == PushHistory.Kind.ATTEMPT ? next : old));
        this.deliveries = deliveries;
        this.decisions = decisions;
        this.labId = labId;
        this.facts = facts;
        this.classList = classList;
        if (facts.labs().contains(labId)) {
            for (Person person : classList.people()) {
                facts.latest(labId, person, Fact.Kind.GROUP_ACCOUNT).ifPresent(key -> add(byGroupAccount, key, person));
                facts.latest(labId, person, Fact.Kind.TEAM).ifPresent(name -> add(teams, name, person));
            }
        }
        // This recognizes the names of teams that have no attempt yet.
        lab.repositories().forEach(repository -> recipients(repository.account()));
        Stream.concat(ungraded().stream(), unfiled.stream())
                .forEach(row -> recipients(row.account()).forEach(person -> add(waiting, person.id(), row)));
        Map<String, List<Delivery>> owned = new HashMap<>();
        for (Delivery stored : withRepaired(deliveries.graded())) {
            recipients(stored.submission().account()).stream()
                    .filter(person -> !isDraft(stored.submission(), person))
                    .filter(person -> isAttempt(stored.submission()) || isKeptByInstructor(stored.submission(), person))
                    .forEach(person -> add(owned, person.id(), stored));
        }
        owned.forEach((id, rows) -> submissions.put(
                id, decide(classList.withId(id).orElseThrow().student(), rows, decisions.getOrDefault(id, List.of()))));
    }

    private static <T> void add(Map<String, List<T>> map, String key, T value) {
        map.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    List<Submission> ungraded() {
        return Stream.concat(deliveries.ungraded().stream().filter(this::isAttempt), ungradedRepairs.stream())
                .toList();
    }

    List<PushHistory.Item> pushHistory() {
        return pushHistory;
    }

    private boolean isAttempt(Submission row) {
        PushHistory.Item change = changes.get(row.key());
        return change == null ? !pushed.contains(row.key()) : change.kind() == PushHistory.Kind.ATTEMPT;
    }

    /** Earlier releases counted templates and staff pushes. One that was corrected or retimed then stays an attempt. */
    private boolean isKeptByInstructor(Submission row, Person person) {
        return changes.containsKey(row.key())
                && (latest(decisions.getOrDefault(person.id(), List.of()), Decision.Retime.class, row, "")
                                .isPresent()
                        || corrections(person.id()).stream()
                                .anyMatch(one -> one.submission().equals(row.digest())));
    }

    /** A push's place can change when GitHub's records arrive late, so its delivery may have an outdated one. */
    private long sequence(Submission row) {
        PushHistory.Item change = changes.get(row.key());
        return change == null ? row.sequence() : change.push().sequence();
    }

    Snapshot.Lab stored() {
        return lab;
    }

    CloneReadings clones() {
        return deliveries.clones();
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
    private boolean isDraft(Submission stored, Person person) {
        return stored.submittedAt().isEmpty()
                && Identifier.parse(stored.account()).kind() == Identifier.Kind.MOODLE
                && facts.latest(labId, person, Fact.Kind.STATUS).equals(Optional.of(PlatformStatus.DRAFT.name()));
    }

    /** One person's attempts, latest last, each once however many accounts have it. */
    private List<Attempt> decide(Student student, List<Delivery> rows, List<Entry> actions) {
        rows.sort(Comparator.comparingLong((Delivery one) -> sequence(one.submission()))
                .thenComparingLong(one -> one.run().number())
                .thenComparingInt(Delivery::ordinal)
                .thenComparing(
                        one -> lab.markedLatest().contains(one.submission().key()))
                .thenComparing(one -> one.submission().digest())
                .thenComparing(one -> one.submission().account()));
        List<Delivery> untimed = rows.stream()
                .filter(one -> one.submission().submittedAt().isEmpty())
                .toList();
        Set<Version> timed = rows.stream()
                .filter(one -> one.submission().submittedAt().isPresent())
                .map(one -> new Version(one.submission().digest(), Optional.empty(), upload(one, untimed)))
                .collect(Collectors.toSet());
        LinkedHashMap<Version, Attempt> distinct = new LinkedHashMap<>();
        for (Delivery one : rows) {
            Submission row = one.submission();
            String upload = upload(one, untimed);
            if (timed.contains(Version.of(row.digest(), row, upload))) {
                continue; // The same submission, before its time was known.
            }
            Optional<Receipt> receipt = receipts.of(one);
            Optional<Decision.Repair> repair = repair(student, Receipt.work(row, receipt));
            Optional<Decision.Repair> scored =
                    repair.filter(some -> !ungradedRepairs.contains(Submission.ofRepair(some)));
            StoredGrade grade = lab.grades()
                    .get(scored.map(Submission::ofRepair).orElse(row).key());
            distinct.putLast(
                    Version.of(repair.isPresent() ? "repaired " + repair.get().work() : row.digest(), row, upload),
                    new Attempt(
                            student,
                            row,
                            grade,
                            deliveries.provenance(one),
                            latest(actions, Decision.Retime.class, row, upload),
                            latest(actions, Decision.Withdraw.class, row, upload),
                            Correction.inForce(corrections(student.id()).stream()
                                    .filter(correction -> correction.appliesTo(row, scored))
                                    .toList()),
                            receipt,
                            scored,
                            upload,
                            copyScores(row, receipt, scored, grade)));
        }
        return distinct.values().stream()
                .sorted(Comparator.comparing(one -> one.submittedAt().orElse(Instant.MIN)))
                .toList();
    }

    /**
     * The key of a delivery's upload. A roster or worksheet supplies the time of one upload that was downloaded without
     * it: the one with the same key, or else the latest with the same sources, because staff may have unpacked it.
     */
    private String upload(Delivery delivery, List<Delivery> untimed) {
        Submission row = delivery.submission();
        String own = receipts.upload(delivery);
        List<String> candidates = untimed.stream()
                .filter(one -> one.submission().digest().equals(row.digest()))
                .filter(one -> row.submittedAt().isPresent() && !row.isOtherUploadThan(one.submission()))
                .map(receipts::upload)
                .toList();
        return candidates.isEmpty() || candidates.contains(own) ? own : candidates.getLast();
    }

    /** After a repair, a copy has the better of two scores: as it was uploaded, and on top of the repaired sources. */
    private Map<Receipt.Copy, StoredScore> copyScores(
            Submission row, Optional<Receipt> receipt, Optional<Decision.Repair> repair, StoredGrade own) {
        Function<String, Optional<StoredScore>> score = sources -> Optional.ofNullable(
                        lab.grades().get(Submission.ofCopy(row, sources).key()))
                .filter(tried -> own.key().identity().hasSameLabAs(tried.key().identity()))
                .map(StoredGrade::score);
        Map<Receipt.Copy, StoredScore> scores = new HashMap<>();
        for (Receipt.Copy copy : receipt.map(Receipt::copies).orElse(List.of())) {
            Optional<StoredScore> uploaded = score.apply(copy.sources());
            Optional<StoredScore> repaired = repair.isEmpty()
                    ? uploaded
                    : settings.apply(copy.settingFor(repair.get())).flatMap(score);
            if (uploaded.isPresent() && repaired.isPresent()) {
                boolean isRepairedBetter = !uploaded.get().isGraded()
                        || repaired.get().score() > uploaded.get().score();
                scores.put(copy, isRepairedBetter ? repaired.get() : uploaded.get());
            }
        }
        return scores;
    }

    /** Deliveries that neither a time nor a hash separates replace each other, but a repaired one must stay. */
    private List<Delivery> withRepaired(List<Delivery> current) {
        List<Delivery> all = new ArrayList<>(current);
        for (Decision.Repair repair : repairs) {
            Predicate<Delivery> isRepaired = one -> one.submission().account().equals(repair.account())
                    && receipts.work(one).equals(repair.work());
            if (all.stream().noneMatch(isRepaired)) {
                lab.deliveries().reversed().stream()
                        .filter(isRepaired)
                        .filter(deliveries::isCurrent)
                        .filter(one -> lab.grades().containsKey(one.submission().key()))
                        .findFirst()
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    /** The repair in force for a student's work. One that has no score yet leaves the student waiting. */
    private Optional<Decision.Repair> repair(Student student, String work) {
        Optional<Decision.Repair> repair = repairs.reversed().stream()
                .filter(one -> one.work().equals(work)
                        && recipients(one.account()).stream()
                                .anyMatch(person -> person.id().equals(student.id())))
                .findFirst()
                .filter(one -> !one.isNone());
        Optional<Submission> ungraded =
                repair.map(Submission::ofRepair).filter(one -> !lab.grades().containsKey(one.key()));
        ungraded.ifPresent(one -> {
            ungradedRepairs.add(one);
            add(waiting, student.id(), one);
        });
        return repair;
    }

    /** All corrections of a student's submissions, latest last. */
    List<Correction> corrections(String studentId) {
        List<Correction> all = new ArrayList<>();
        for (Entry entry : decisions.getOrDefault(studentId, List.of())) {
            if (entry.decision() instanceof Decision.Correct one) {
                all.add(new Correction(
                        deliveries.currentDigest(one.submission()),
                        one.testId(),
                        one.points(),
                        entry.reason(),
                        one.computed(),
                        one.testMax(),
                        one.share(),
                        one.isFloor(),
                        entry.number()));
            }
        }
        return all;
    }

    /** See {@link Ledger#deliveries}. */
    Map<Delivery, Boolean> deliveries(String studentId) {
        List<Entry> actions = decisions.getOrDefault(studentId, List.of());
        Map<Delivery, Boolean> all = new LinkedHashMap<>();
        submissions.getOrDefault(studentId, List.of()).stream()
                .map(one -> one.stored().account())
                .distinct()
                .flatMap(account -> deliveries.history(account).stream())
                .forEach(one -> all.put(
                        one,
                        latest(actions, Decision.Withdraw.class, one.submission(), receipts.upload(one))
                                .isPresent()));
        return all;
    }

    private static Optional<Entry> latest(
            List<Entry> entries, Class<? extends Decision.AboutSubmission> kind, Submission row, String upload) {
        return entries.reversed().stream()
                .filter(entry -> kind.isInstance(entry.decision())
                        && kind.cast(entry.decision()).submission().matches(row, upload))
                .findFirst();
    }

    /** Submissions by student id, including those that were withdrawn one by one. */
    Map<String, List<Attempt>> submissions() {
        return submissions;
    }

    /** The attempts without a score, by student id. */
    Map<String, List<Submission>> waiting() {
        return waiting;
    }

    /** Whether an apparent student is only the name of a team. */
    boolean isTeamName(String id) {
        return teamNames.contains(id);
    }
}
