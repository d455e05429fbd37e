package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.LoweredScore;
import dev.assay.grader.course.model.Membership;
import dev.assay.grader.course.model.Outage;
import dev.assay.grader.course.model.PlatformStatus;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Snapshot} in terms of people: who is in the course, and which submissions count for them. This is the one
 * place where accounts are resolved to people and where the history is applied.
 */
public final class Ledger {
    private static final Snapshot.Lab NO_SUBMISSIONS =
            new Snapshot.Lab(List.of(), Map.of(), Set.of(), List.of(), List.of(), Map.of(), List.of());

    private final Snapshot snapshot;
    private final Set<Long> withdrawn;
    private final Set<Long> replaced;
    private final Facts facts;
    private final List<Entry> history;
    private final List<Entry> entries;
    private final List<Run> countingRuns;
    private final Enrollment enrollment;
    private final ClassList classList;
    private final Set<String> dropped = new HashSet<>();
    private final Set<String> droppedNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Map<String, List<Entry>>> decisions = new HashMap<>();
    private final SortedMap<String, LabLedger> labs = new ConcurrentSkipListMap<>();
    private final Map<String, Map<String, List<Person>>> groups = new ConcurrentHashMap<>();
    private final Map<Waiver, Set<String>> waivers = new ConcurrentHashMap<>();
    // A served lab has thousands of runs, and these are needed for each student.
    private final Map<String, List<Run>> runsByLab = new ConcurrentHashMap<>();
    private final Map<String, List<Run>> deliveringRuns = new ConcurrentHashMap<>();
    private final Map<String, List<Run>> withdrawnSources = new ConcurrentHashMap<>();
    private final Map<String, List<String>> skippedEntries = new ConcurrentHashMap<>();
    private final Map<String, Boolean> uploadedTo = new ConcurrentHashMap<>();
    private final Map<String, List<Grouping>> groupings = new ConcurrentHashMap<>();
    private ClassList ofAllRuns;
    private Reviews reviews;

    /** Applies the history and the course file to what is stored. */
    public Ledger(Snapshot snapshot) {
        this.snapshot = snapshot;
        history = snapshot.history().stream()
                .filter(entry -> !(entry.decision() instanceof Decision.Review))
                .toList();
        entries = Entry.inForce(history);
        withdrawn = Entry.withdrawnRuns(history);
        List<Run> kept = snapshot.runs().stream()
                .filter(run -> !withdrawn.contains(run.number()))
                .toList();
        replaced = ReplacedRuns.among(
                kept, snapshot.revisions().stream().map(Revision::number).collect(Collectors.toSet()));
        countingRuns =
                kept.stream().filter(run -> !replaced.contains(run.number())).toList();
        facts = new Facts(snapshot.students(), snapshot.facts(), countingRuns, revision("", Source.Role.CLASS_LIST));
        Map<String, CourseFile.StudentSettings> students =
                course().map(CourseFile::students).orElse(Map.of());
        enrollment = new Enrollment(facts.accounts(), entries, students);
        classList = enrollment.classList();

        students.forEach((text, student) -> student.dropped().ifPresent(_ -> {
            classList.findOne(text, "").ifPresent(person -> dropped.add(person.id()));
            droppedNames.add(text);
        }));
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
    }

    /** A command that has just written often needs only one lab, so each is built when it is first used. */
    private SortedMap<String, LabLedger> allLabs() {
        snapshot.labs().keySet().forEach(this::lab);
        snapshot.uploads().unfiled().forEach(one -> lab(one.labId()));
        return labs;
    }

    private LabLedger lab(String labId) {
        return labs.computeIfAbsent(labId, _ -> {
            Snapshot.Lab lab = snapshot.labs().getOrDefault(labId, NO_SUBMISSIONS);
            List<Run> runs = snapshot.runs().stream()
                    .filter(run -> run.labId().equals(labId))
                    .toList();
            List<String> staff = new ArrayList<>(Setting.words(setting("", Setting.GITHUB_TOKEN_OWNERS)));
            course().flatMap(course -> course.lab(labId))
                    .flatMap(CourseFile.LabSettings::github)
                    .ifPresent(github -> staff.addAll(github.staff()));
            List<Run> kept = runs.stream()
                    .filter(run -> !withdrawn.contains(run.number()))
                    .toList();
            Receipts receipts = new Receipts(kept, snapshot.facts());
            CloneReadings clones = new CloneReadings(kept, replaced, snapshot.facts());
            return new LabLedger(
                    labId,
                    lab,
                    PushHistory.of(
                            lab.pushes(),
                            templates(labId),
                            staff,
                            push -> Setting.words(setting(labId, Setting.githubMerges(push.repository())))
                                    .contains(push.commit())),
                    new Deliveries(lab, runs, withdrawn, replaced, receipts, clones),
                    facts,
                    classList,
                    decisions(labId),
                    receipts,
                    name -> setting(labId, name),
                    entries.stream()
                            .flatMap(entry -> entry.decision() instanceof Decision.Repair one
                                            && one.labId().equals(labId)
                                    ? Stream.of(one)
                                    : Stream.empty())
                            .toList(),
                    unfiled(labId));
        });
    }

    private List<Submission> unfiled(String labId) {
        return snapshot.uploads().unfiled().stream()
                .filter(one -> one.labId().equals(labId))
                .map(one -> new Submission(
                        one.account(),
                        Submission.NOT_RECEIVED,
                        Optional.of(one.receivedAt()),
                        Submission.originOfUpload(one.id()),
                        0,
                        0))
                .toList();
    }

    /**
     * Whether students submit an assignment to the course's server. One that merely names no other source may be marked
     * by hand, so it needs a first upload.
     */
    public boolean isUploadedTo(String labId) {
        return uploadedTo.computeIfAbsent(
                labId,
                _ -> course().filter(course -> course.uploads(labId).isPresent())
                        .filter(course -> course.labs().get(labId).uploads().isPresent()
                                || !unfiled(labId).isEmpty()
                                || runs(labId).stream().anyMatch(run -> run.is(Source.Role.UPLOADS)))
                        .isPresent());
    }

    /** The periods in which the server could not accept an assignment's uploads, including one that has not ended. */
    public List<Outage> outages(String labId) {
        if (!isUploadedTo(labId)) {
            return List.of();
        }
        Stream<Outage> current = snapshot.uploads().receivedUntil().stream()
                .filter(last -> last.plus(Outage.MAX_GAP).isBefore(loadedAt()))
                .map(last -> new Outage(last, loadedAt()));
        return Stream.concat(snapshot.uploads().outages().stream(), current).toList();
    }

    /** Every upload that was ever read for a lab, including those of withdrawn and replaced runs. */
    public KnownUploads knownUploads(String labId) {
        return new KnownUploads(
                lab(labId).stored().deliveries(), new Receipts(deliveringRuns(labId), snapshot.facts()), classList);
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
    public synchronized ClassList ofAllRuns() {
        if (ofAllRuns == null) {
            ofAllRuns = new Enrollment(
                            new Facts(snapshot.students(), snapshot.facts(), snapshot.runs(), Optional.empty())
                                    .accounts(),
                            entries,
                            Map.of())
                    .classList();
        }
        return ofAllRuns;
    }

    /** The course file as it was last recorded; empty if there never was one. */
    public Optional<CourseFile> course() {
        return snapshot.course();
    }

    /** The revision that counts for a field of the course file. */
    public Optional<Revision> revision(String labId, Source.Role role) {
        return snapshot.revisions().stream()
                .filter(one -> one.labId().equals(labId) && one.role() == role)
                .findFirst();
    }

    /** What earlier revisions say about those that count. */
    public Snapshot.Origins origins() {
        return snapshot.origins();
    }

    /** The rubrics that the course file names, by lab. */
    public Map<String, Rubric> rubrics() {
        return Collections.unmodifiableMap(snapshot.rubrics());
    }

    /** A recorded setting; empty if there is none, or if it was cleared. */
    public Optional<String> setting(String labId, String name) {
        return Optional.ofNullable(snapshot.settings().get(new Setting(labId, name)))
                .filter(value -> !value.isEmpty());
    }

    /** The id of an assignment's lab, even if the course file no longer lists the assignment. */
    public String labOf(String name) {
        return setting(/* labId= */ name, /* name= */ Setting.LAB_ID).orElse(name);
    }

    /** For a lab's id or a former name that the course file does not list, the listed assignments of the same lab. */
    public List<String> replacements(String name) {
        return course().filter(course -> course.lab(name).isEmpty())
                .map(course -> course.currentName(name).equals(name)
                        ? course.assignmentsOf(labOf(name))
                        : List.of(course.currentName(name)))
                .orElse(List.of());
    }

    /** The current name of each renamed assignment, by former name. It remains when {@code formerly} is removed. */
    public Map<String, String> renames() {
        Map<String, String> renames = new TreeMap<>();
        snapshot.settings().forEach((setting, former) -> {
            if (setting.name().startsWith(Setting.FORMERLY)) {
                renames.put(former, setting.labId());
            }
        });
        return renames;
    }

    /** A person's cells in the class lists' section column, sorted. */
    public List<String> sections(Person person) {
        return facts.sections(person);
    }

    /** Each person's {@link #sections} by id, in every version of the class list; by that version's first run, oldest first. */
    public Map<Run, Map<String, Set<String>>> sectionHistory() {
        Map<Long, Run> firstRuns = new HashMap<>();
        Map<Run, Map<String, Set<String>>> versions = new LinkedHashMap<>();
        for (Run run : runs("")) {
            for (Fact fact : snapshot.facts().get(run.number())) {
                if (fact.kind() == Fact.Kind.SECTION) {
                    owner(fact.account())
                            .ifPresent(person -> versions.computeIfAbsent(
                                            firstRuns.computeIfAbsent(run.revision(), _ -> run), _ -> new HashMap<>())
                                    .computeIfAbsent(person.id(), _ -> new TreeSet<>())
                                    .add(fact.value()));
                }
            }
        }
        return versions;
    }

    /** The runs that delivered submissions for a lab, including replaced and withdrawn ones, oldest first. */
    public List<Run> deliveringRuns(String labId) {
        return deliveringRuns.computeIfAbsent(
                labId,
                _ -> snapshot.runs().stream()
                        .filter(run -> run.labId().equals(labId) && run.submissions() > 0)
                        .toList());
    }

    /** The time up to which all of a person's submissions have been read; 1970 if unknown, and empty if they can get no 0. */
    public Optional<Instant> readUntil(String labId, Person person) {
        if (course().filter(course -> course.policy().zeroIfMissing().contains(labId))
                        .isEmpty()
                || hasLeftList(person)
                || (!person.isListed() && classList.people().stream().anyMatch(Person::isListed))
                || fact(labId, person, Fact.Kind.STATUS)
                        .filter(one -> !one.equals(PlatformStatus.DRAFT.name()))
                        .isPresent()) {
            return Optional.empty();
        }
        CourseFile.LabSettings lab = course().orElseThrow().labs().get(labId);
        Stream<Instant> read = Stream.of(Setting.FILES_SAVED, Setting.GITHUB_READ)
                .filter(name -> name.equals(Setting.GITHUB_READ)
                        ? lab.github().isPresent()
                        : !lab.submissions().isEmpty())
                .map(name -> setting(labId, name)
                        .filter(_ -> withdrawnSources(labId).isEmpty())
                        .map(Instant::parse)
                        .orElse(Instant.EPOCH));
        Stream<Instant> received = isUploadedTo(labId)
                ? Stream.of(snapshot.uploads().receivedUntil().orElse(Instant.EPOCH))
                : Stream.empty();
        return Stream.concat(read, received).min(Comparator.naturalOrder());
    }

    /** The entries that the latest reading of each of a lab's downloads has skipped, as "download: entry". */
    public List<String> skippedEntries(String labId) {
        return skippedEntries.computeIfAbsent(labId, this::findSkippedEntries);
    }

    private List<String> findSkippedEntries(String labId) {
        Map<String, Run> latest = new TreeMap<>();
        runs(labId).forEach(run -> latest.put(run.source().name(), run));
        return latest.values().stream()
                .flatMap(run -> snapshot.facts().get(run.number()).stream()
                        .filter(fact -> fact.kind() == Fact.Kind.SKIPPED_ENTRY)
                        .map(fact -> run.source().name() + ": " + fact.value()))
                .toList();
    }

    /** The withdrawn runs among a listed assignment's last run and the last run of each file that it names. */
    public List<Run> withdrawnSources(String labId) {
        return withdrawnSources.computeIfAbsent(labId, this::findWithdrawnSources);
    }

    private List<Run> findWithdrawnSources(String labId) {
        // A run of uploads is never read again, so withdrawing it leaves nothing unread.
        List<Run> runs = deliveringRuns(labId).reversed().stream()
                .filter(run -> !run.is(Source.Role.UPLOADS))
                .toList();
        Stream<Run> ofFiles = course().orElseThrow().labs().get(labId).submissions().stream()
                .flatMap(path -> runs.stream()
                        .filter(run -> run.hasCourseSubmissions()
                                && path.normalize().endsWith(run.source().name()))
                        .limit(1));
        return Stream.concat(runs.stream().limit(1), ofFiles)
                .filter(run -> withdrawn.contains(run.number()))
                .distinct()
                .toList();
    }

    /** Whether an attempt's score is from before the last change of settings. An upgrade alone is no such change. */
    public boolean isOutdated(String labId, Attempt attempt) {
        return attempt.graded().wasRead()
                && setting(
                                labId,
                                Setting.outdated(
                                        attempt.grade().key().identity().labDigest()))
                        .isPresent();
    }

    /** Whether the file of an action's manual points was imported again without its row. */
    public boolean isLeftOver(Entry award) {
        return setting("", Setting.leftOver(award)).isPresent();
    }

    /** The runs of a lab that are neither withdrawn nor replaced, oldest first. */
    public List<Run> runs(String labId) {
        return runsByLab.computeIfAbsent(
                labId,
                _ -> countingRuns.stream()
                        .filter(run -> run.labId().equals(labId))
                        .toList());
    }

    /** The decisions about submissions in a lab, by student id, oldest first. */
    public Map<String, List<Entry>> decisions(String labId) {
        return decisions.getOrDefault(labId, Map.of());
    }

    /** An account that the course file gives to a person, but that contradicts another statement. */
    public Optional<String> disputedAccount(Person person) {
        return Optional.ofNullable(enrollment.conflicts().get(person.key()));
    }

    /** The messages about rows that put a person's grade in doubt. The lab is empty for the class list. */
    public List<String> doubtfulRows(String labId, Person person) {
        return facts.doubtfulRows(labId, person);
    }

    /** Whether only an earlier version of the class list has a person. */
    public boolean hasLeftList(Person person) {
        return facts.hasLeftList(person);
    }

    /** A person's accounts on the current class list, with only the addresses and aliases that class lists state. */
    public List<Account> listedAccounts(Person person) {
        return facts.listedAccounts(person);
    }

    /** Every row that states a person's team in a lab, oldest first. The last one counts. */
    public List<Membership> memberships(String labId, Person person) {
        return facts.memberships(labId, person);
    }

    /** The attempts in a lab that have no score yet. */
    public List<Submission> ungraded(String labId) {
        return List.copyOf(lab(labId).ungraded());
    }

    /** Those of them that count for a student, and the student's uploads that are not filed yet. */
    public List<Submission> ungraded(String labId, String studentId) {
        return lab(labId).waiting().getOrDefault(studentId, List.of());
    }

    /** Everyone in the store, including dropped students. */
    public ClassList classList() {
        return classList;
    }

    /** The people who get grades, sorted by id. */
    public List<Person> people() {
        List<LabLedger> all = List.copyOf(allLabs().values());
        return classList.people().stream()
                .filter(person -> !isDropped(person.id()))
                .filter(person -> all.stream().noneMatch(lab -> lab.isTeamName(person.id()))
                        || all.stream().anyMatch(lab -> lab.submissions().containsKey(person.id())))
                .toList();
    }

    /** The students who get grades, sorted by id. */
    public List<Student> students() {
        return people().stream().map(Person::student).toList();
    }

    /** Whether the course file marks this name as dropped, and no class list or submission has it. */
    public boolean hasLeftUnlisted(String name) {
        return droppedNames.contains(name) && classList.find(name, "").isEmpty();
    }

    /** Whether a student has left the course. */
    public boolean isDropped(String studentId) {
        return dropped.contains(studentId);
    }

    /** The ids of the labs that have submissions or repositories, sorted. */
    public List<String> labs() {
        return allLabs().entrySet().stream()
                .filter(lab -> !lab.getValue().submissions().isEmpty()
                        || !lab.getValue().waiting().isEmpty()
                        || !lab.getValue().stored().repositories().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The marks, comments and regrade requests. There are many, so they are kept apart from the other actions. */
    public synchronized Reviews reviews() {
        if (reviews == null) {
            reviews = new Reviews(this, snapshot.history());
        }
        return reviews;
    }

    /** Which design answers a lab's uploads and commits have. */
    public List<DesignVersion> designVersions(String labId) {
        return lab(labId).stored().designVersions();
    }

    /** All actions except the {@link #reviews}, oldest first, including undone ones. */
    public List<Entry> history() {
        return history;
    }

    /** Those of them that have not been undone, oldest first. */
    public List<Entry> entries() {
        return entries;
    }

    /** All submissions for a lab by student id, latest last, including withdrawn ones and those of dropped students. */
    public Map<String, List<Attempt>> submissions(String labId) {
        return Collections.unmodifiableMap(lab(labId).submissions());
    }

    /** A student's submissions for a lab that are not withdrawn, latest last. */
    public List<Attempt> counted(String labId, String studentId) {
        return submissions(labId).getOrDefault(studentId, List.of()).stream()
                .filter(submission -> submission.withdrawal().isEmpty())
                .toList();
    }

    /** Every delivery of the accounts behind a student's attempts, except in withdrawn runs, and whether its upload is withdrawn. */
    public Map<Delivery, Boolean> deliveries(String labId, String studentId) {
        return lab(labId).deliveries(studentId);
    }

    /** Whether the run or action with this number is exempt from a rule. */
    public boolean isWaived(Waiver waiver, long number) {
        return waivers.computeIfAbsent(waiver, _ -> Set.copyOf(Setting.words(setting("", waiver.setting()))))
                .contains(Long.toString(number));
    }

    /** A student's scores for the sources with this digest that regrades have lowered, oldest first. */
    public List<LoweredScore> loweredScores(String labId, Student student, String digest) {
        return lab(labId).stored().loweredScores().getOrDefault(digest, List.of()).stream()
                .filter(fall -> fall.account().isEmpty()
                        || recipients(labId, fall.account().get()).stream()
                                .anyMatch(person -> person.id().equals(student.id())))
                .toList();
    }

    /** The grades in a lab that were released for an account, oldest first. */
    public List<Release> releases(String labId, String account) {
        return snapshot.releases().getOrDefault(labId, Map.of()).getOrDefault(account, List.of());
    }

    /** What the last reading of an account's clones has found besides its attempts. */
    public List<CloneFinding> cloneFindings(String labId, String account) {
        return lab(labId).clones().latest(account);
    }

    /** Whether an account's clones have something that they lacked when they were first read after this run. */
    public boolean hasNewCloneFindings(String labId, String account, long lastRun) {
        return lab(labId).clones().hasGrownSince(account, run -> run > lastRun);
    }

    /** Why an attempt may be older than its time; empty if the history before it was read. */
    public Optional<CloneFinding> undated(String labId, Attempt attempt) {
        return lab(labId).clones().undated(attempt.provenance().run(), attempt.stored());
    }

    /** The grade of sources that were {@linkplain Submission#ofCopy tried}, and are no attempt. */
    public Optional<StoredGrade> tried(String labId, Submission copy) {
        return Optional.ofNullable(lab(labId).stored().grades().get(copy.key()));
    }

    /** Whether staff have withdrawn the run with this number. */
    public boolean isWithdrawn(long run) {
        return withdrawn.contains(run);
    }

    /** When the snapshot was read. It decides which doubts are open, and never a number of points. */
    public Instant loadedAt() {
        return snapshot.loadedAt();
    }

    /** The ids of students with a submission that is not graded yet. */
    public Set<String> waiting(String labId) {
        return lab(labId).waiting().keySet().stream()
                .filter(id -> !isDropped(id))
                .collect(Collectors.toSet());
    }

    /** The people for whom the submissions of an account count in a lab. */
    public List<Person> recipients(String labId, String account) {
        return lab(labId).recipients(account);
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
        return groups.computeIfAbsent(
                labId,
                _ -> Collections.unmodifiableMap(people().stream()
                        .filter(person -> group(labId, person).isPresent())
                        .collect(Collectors.groupingBy(
                                person -> group(labId, person).orElseThrow()))));
    }

    /** Every version of a lab's groups files, oldest first. Removing the files makes a version without groups. */
    public List<Grouping> groupings(String labId) {
        return groupings.computeIfAbsent(labId, _ -> Grouping.all(snapshot, labId, this));
    }

    /** The attempts that count in a lab, by student and time. Attempts without a time come first. */
    public List<Attempt> attempts(String labId) {
        return people().stream()
                .flatMap(person -> counted(labId, person.id()).stream())
                .toList();
    }

    /** All corrections of a student's submissions in a lab, latest last. */
    public List<Correction> corrections(String labId, String studentId) {
        return lab(labId).corrections(studentId);
    }

    /** A lab's repositories on GitHub. */
    public List<Push.Repository> repositories(String labId) {
        return lab(labId).stored().repositories();
    }

    /** A lab's pushes with what they are for the grade, oldest first. */
    public List<PushHistory.Item> pushHistory(String labId) {
        return lab(labId).pushHistory();
    }

    /** The other branches of a repository whose sources are not the template's, and were never merged into its default branch. */
    public List<Push.Branch> ungradedBranches(String labId, Push.Repository repository) {
        return unmergedVersions(labId, repository).stream()
                .filter(branch -> branch.asOf().isEmpty())
                .toList();
    }

    /** The same, with the versions that branches had at a deadline. */
    public List<Push.Branch> unmergedVersions(String labId, Push.Repository repository) {
        return repository.branches().stream()
                .filter(branch -> !templates(labId).contains(branch.submission())
                        && pushes(labId).stream()
                                .noneMatch(push -> push.repository() == repository.id()
                                        && push.submission().equals(branch.submission())))
                .toList();
    }

    private Set<String> templates(String labId) {
        return Set.copyOf(Setting.words(setting(labId, Setting.GITHUB_TEMPLATES)));
    }

    /** A lab's pushes on GitHub, oldest first. */
    public List<Push> pushes(String labId) {
        return lab(labId).stored().pushes();
    }
}
