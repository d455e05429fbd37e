package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory.Item;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LoweredScore;
import dev.assay.grader.course.model.Membership;
import dev.assay.grader.course.model.PlatformStatus;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.intake.Wording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The final grades of all students in all labs, and their problems. They depend only on a snapshot and a policy. */
public final class Term {
    /** The most students that a message lists where a count would do. */
    public static final int MAX_LISTED = 5;

    private final Ledger ledger;
    private final Policy policy;
    private final Sections sections;
    private final StudentRules rules;
    private final Withholding withholding;
    private final List<OpenDoubt> doubts = new ArrayList<>();
    private final Map<ReportedGrade.Key, Inquiry> inquiries = new LinkedHashMap<>();
    private final Map<String, List<Mark>> byLab = new LinkedHashMap<>();
    private final Map<String, List<Mark>> byStudent = new LinkedHashMap<>();
    private final Map<String, List<Unmarked>> unmarked = new HashMap<>();
    private final Map<String, ManualPoints> manual = new HashMap<>();
    private final Map<String, LabMarking> marking = new ConcurrentHashMap<>();
    private final List<Student> students;
    private final Supplier<Term> whole;
    private final Predicate<String> isCovered;

    /** The term under the recorded course file, or without deadlines if there is none. */
    public static Term of(Ledger ledger, Collection<String> installedLabs) {
        return of(ledger, installedLabs, Set.of());
    }

    /**
     * The same with only the grades of the students who have these ids; of everyone if there are none. Their grades,
     * withholding and problems are those of the {@link #whole} term, but doubts and notes about others are not sought.
     * If one of them has an open doubt, the term is whole, because a problem's id covers the cases of all students.
     */
    public static Term of(Ledger ledger, Collection<String> installedLabs, Set<String> wanted) {
        Policy stated = ledger.course().map(CourseFile::policy).orElse(Policy.LENIENT);
        return new Term(ledger, stated, installedLabs, wanted);
    }

    /**
     * Applies a policy to a snapshot.
     *
     * @param stated its exceptions may name a student by any id, address or unique name
     * @param installedLabs labs that a rule may name although they have no submissions
     */
    public Term(Ledger ledger, Policy stated, Collection<String> installedLabs) {
        this(ledger, stated, installedLabs, Set.of());
    }

    private Term(Ledger ledger, Policy stated, Collection<String> installedLabs, Set<String> wanted) {
        this.ledger = ledger;
        students = ledger.students();
        whole = () -> new Term(ledger, stated, installedLabs);
        Problems found = new Problems(ledger.entries(), ledger.renames());
        Map<String, CourseFile.LabSettings> listed =
                ledger.course().map(CourseFile::labs).orElse(Map.of());
        Set<String> known = new TreeSet<>(installedLabs);
        known.addAll(ledger.labs());
        listed.keySet().stream()
                .filter(lab -> listed.get(lab).hasGradingFields())
                .forEach(known::add);
        known.removeIf(lab -> !ledger.replacements(lab).isEmpty());
        sections = new Sections(ledger, stated);
        rules = new StudentRules(ledger, stated, sections, known, found);
        policy = rules.policy();

        Set<String> graded = labsWithPoints();
        rules.labsWithSetGrades().forEach(graded::add);
        for (String lab : listed.keySet()) {
            for (Run run : ledger.withdrawnSources(lab)) {
                if (run.hasCourseSubmissions() && graded.add(lab)) {
                    found.add(ProblemType.ALL_WITHDRAWN, lab, "", run.source().name(), Evidence.of(run.number()));
                }
            }
        }
        for (String lab : graded) {
            if (!listed.containsKey(lab)
                    && (ledger.runs(lab).stream().anyMatch(Run::hasCourseSubmissions)
                            || !ledger.labOf(lab).equals(lab)
                            || !ledger.replacements(lab).isEmpty())) {
                checkUnlisted(lab, listed.keySet(), found);
            } else {

                manual.put(lab, new ManualPoints(ledger, lab, marking(lab), found));
            }
        }
        for (Mark calculated : calculate(found)) {
            Mark mark = marking(calculated.labId()).withComments(withAcceptedZero(calculated, found));
            byLab.computeIfAbsent(mark.labId(), _ -> new ArrayList<>()).add(mark);
            byStudent
                    .computeIfAbsent(mark.student().id(), _ -> new ArrayList<>())
                    .add(mark);
        }

        PeopleChecks people = new PeopleChecks(ledger, found);
        people.checkAccounts(labs());
        Stream.concat(Stream.of(""), listed.keySet().stream())
                .forEach(lab -> new LabChecks(ledger, policy, lab, found).checkFiles(byLab.containsKey(lab)));
        isCovered = findDoubts(wanted, found);
        byLab.forEach((lab, marks) -> {
            List<Mark> calculated = marks.stream()
                    .filter(mark -> !mark.isExcused() && !mark.isSet())
                    .toList();
            LabChecks checks = new LabChecks(ledger, policy, lab, found);
            checks.checkGrades(
                    calculated, !calculated.isEmpty() && calculated.stream().allMatch(this::isOpen));
            PushChecks pushes = new PushChecks(ledger, lab, found);
            Map<Student, List<Attempt>> untested = doubts(lab, Set.of()).untested().stream()
                    .map(UntestedWork::attempt)
                    .collect(Collectors.groupingBy(Attempt::student));
            for (Mark mark : calculated) {
                pushes.check(inquiry(mark));
                if (isCovered.test(mark.student().id())) {
                    new UploadNotes(ledger, mark, found).add(untested.getOrDefault(mark.student(), List.of()));
                }
            }
            for (Mark mark : marks) {
                rules.withheld(lab, mark.student().id())
                        .ifPresent(_ -> found.add(ProblemType.WITHHELD_BY_STAFF, lab, mark.student()));
            }
            marks.forEach(checks::checkMaximum);
            unmarked.put(lab, manual.get(lab).check(calculated, settings(lab)));
            labs().stream().takeWhile(other -> !other.equals(lab)).forEach(manual.get(lab)::checkReuse);
            new ReusedDownloads(ledger, labs(), lab).check(calculated, found);
            people.checkGroups(lab);
        });
        Withholding strict = new Withholding(policy, byStudent, found.all(this::isOpen));
        SparedGrades released = new SparedGrades(ledger, doubts);
        Map<ReportedGrade.Key, Predicate<Problem.Case>> spared = new ConcurrentHashMap<>();
        withholding = !released.mayExist()
                ? strict
                : strict.sparing(mark -> mark.isExcused()
                        ? _ -> false
                        : spared.computeIfAbsent(key(mark), _ -> released.spared(inquiry(mark))));
        byLab.values()
                .forEach(
                        all -> all.removeIf(one -> !isCovered.test(one.student().id())));
    }

    /** See {@link LabMarking} for why this may take two rounds. */
    private List<Mark> calculate(Problems found) {
        Supplier<List<Mark>> round = () -> Calculation.marks(
                policy, manual.keySet(), students, (lab, student) -> standing(lab, student, manual.get(lab), found));
        List<Mark> first = round.get();
        boolean hasOtherPoints = false;
        for (Mark mark : first) {
            hasOtherPoints |= marking(mark.labId()).follow(mark);
        }
        if (!hasOtherPoints) {
            return first;
        }
        manual.replaceAll((lab, _) -> new ManualPoints(ledger, lab, marking(lab), found));
        return round.get();
    }

    /** Which work and design answers a lab's markers read. */
    public LabMarking marking(String labId) {
        return marking.computeIfAbsent(labId, _ -> new LabMarking(ledger, policy, labId));
    }

    /** The items that count in the lab of a grade. */
    public List<RubricItem> items(Mark mark) {
        return manual.get(mark.labId()).items();
    }

    /** The manual points of a grade that were not entered in the browser, such as those of a rubric file. */
    public List<Standing.Item> pointsFromFiles(Mark mark) {
        return manual.get(mark.labId()).of(mark.student(), false);
    }

    /** Whether it has the grades of all students. */
    public boolean isWhole() {
        return students.stream().map(Student::id).allMatch(isCovered);
    }

    /** The term of all students, from the same snapshot. */
    public Term whole() {
        return isWhole() ? this : whole.get();
    }

    /** Returns whose doubts it has sought, by id. */
    private Predicate<String> findDoubts(Set<String> wanted, Problems found) {
        DeadlineProposals proposals = new DeadlineProposals(ledger, sections, policy);
        proposals.checkNames(labs(), found);
        Map<String, LabPushes> pushes = new HashMap<>();
        labs().forEach(lab -> pushes.put(lab, new LabPushes(ledger, lab)));
        for (List<Mark> marks : byStudent.values()) {
            marks.stream()
                    .filter(mark -> !mark.isExcused())
                    .map(mark -> new Inquiry(ledger, policy, sections, found, pushes.get(mark.labId()), marks, mark))
                    .forEach(grade -> inquiries.put(key(grade.mark()), grade));
        }
        if (!wanted.isEmpty() && wanted.stream().map(this::doubtsAbout).allMatch(List::isEmpty)) {
            return wanted::contains;
        }
        for (List<Mark> marks : byStudent.values()) {
            List<OpenDoubt> open = doubtsAbout(marks.getFirst().student().id());
            open.forEach(one -> found.add(one, one.describe(proposals.entry(one, open), marks)));
            doubts.addAll(open);
        }
        proposals.addDeclarations(doubts, found);
        return _ -> true;
    }

    private List<OpenDoubt> doubtsAbout(String studentId) {
        Stream<Mark> marks = byStudent.getOrDefault(studentId, List.of()).stream();
        return Doubts.of(
                marks.filter(mark -> !mark.isExcused()).map(this::inquiry).toList());
    }

    private static ReportedGrade.Key key(Mark mark) {
        return new ReportedGrade.Key(mark.labId(), mark.student().id());
    }

    private Inquiry inquiry(Mark mark) {
        return inquiries.get(key(mark));
    }

    /** Only the instructor can say that a download is complete, and that nothing skipped in it is a student's work. */
    private Mark withAcceptedZero(Mark mark, Problems found) {
        Optional<Instant> read = mark.basis().standing().readUntil();
        if (read.isEmpty() || (mark.points().isPresent() && !mark.isMissing())) {
            return mark;
        }
        String lab = mark.labId();
        Optional<Instant> checked = ledger.setting(lab, Setting.FILES_CHECKED).map(Instant::parse);
        Mark zero = mark.isMissing() ? mark : asIfReadUntil(checked, mark);
        if (!zero.isMissing()) {
            return mark;
        }
        Student student = mark.student();
        Optional<Instant> deadline = mark.basis().deadline();
        List<Long> withdrawn =
                ledger.withdrawnSources(lab).stream().map(Run::number).toList();
        boolean isComplete = mark.isMissing()
                // Version 0.6.0 stored its acceptances with this evidence.
                || found.isAccepted(ProblemType.NO_ZERO_YET, lab, student.id(), Evidence.of(deadline, read))
                || found.ask(
                        ProblemType.NO_ZERO_YET, lab, student.id(), student.label(), Evidence.of(deadline, withdrawn));
        for (String entry : ledger.skippedEntries(lab)) {
            isComplete &= found.ask(ProblemType.SKIPPED_ENTRY, lab, "", entry, Evidence.of(entry));
        }
        return isComplete ? zero : asIfReadUntil(Optional.of(Instant.EPOCH), mark);
    }

    private Mark asIfReadUntil(Optional<Instant> time, Mark mark) {
        Standing standing = mark.basis().standing().withReadUntil(time);
        return Calculation.marks(policy, List.of(mark.labId()), List.of(mark.student()), (_, _) -> standing)
                .getFirst();
    }

    /** Withholds every assignment that could be this one under a new name. One acceptance settles it for all. */
    private void checkUnlisted(String unlisted, Set<String> listed, Problems found) {
        ProblemType type = ProblemType.RENAMED_ASSIGNMENT;
        Evidence evidence = Evidence.of(unlisted);
        boolean isRecorded = labsWithPoints().contains(unlisted);
        if (isRecorded
                && Stream.concat(listed.stream(), labsWithPoints().stream())
                        .noneMatch(name -> found.isAccepted(type, name, "", evidence))) {
            List<String> candidates = ledger.replacements(unlisted).stream()
                    .filter(name -> !ledger.origins().wereListedTogether(unlisted, name))
                    .toList();
            (candidates.isEmpty() ? List.of(unlisted) : candidates)
                    .forEach(name -> found.add(type, name, "", unlisted, evidence));
        }
    }

    /** What is behind a lab's open doubts. */
    public OpenDoubts doubts(String labId) {
        return doubts(
                labId,
                problems().stream()
                        .filter(Problem::isSpared)
                        .flatMap(problem -> problem.cases().stream().map(Problem.Case::evidence))
                        .collect(Collectors.toSet()));
    }

    private OpenDoubts doubts(String labId, Set<String> spared) {
        return new OpenDoubts(
                ledger,
                doubts.stream().filter(one -> one.mark().labId().equals(labId)).toList(),
                spared);
    }

    /** What to record when these grades are released, unless they are withheld. */
    public List<Release.Row> releases(Predicate<Mark> isReleased) {
        if (!isWhole()) {
            return whole().releases(isReleased);
        }
        return inquiries.values().stream()
                .filter(grade -> isReleased.test(grade.mark()) && !isWithheld(grade.mark()))
                .flatMap(ReleasedGrades::rows)
                .toList();
    }

    /** The grades from which no student is excused, with all that decides whether they are withheld. */
    public List<Inquiry> inquiries() {
        return List.copyOf(inquiries.values());
    }

    /** The doubts that could change a grade, including those that are spared. */
    public List<OpenDoubt> openDoubts() {
        return List.copyOf(doubts);
    }

    /** The cases through which one of a grade's blocking {@linkplain #problemsOf problems} withholds it. */
    public List<Problem.Case> withholdingCases(Problem problem, Mark mark) {
        return withholding.withholdingCases(problem, mark);
    }

    /** Why staff have withheld a grade in the course file; empty if they have not. Students must not see this. */
    public Optional<String> withheldByStaff(Mark mark) {
        return rules.withheld(mark.labId(), mark.student().id());
    }

    /** The scores of an attempt's graded sources that regrades have lowered, oldest first. */
    public List<StoredScore> loweredScores(String labId, Attempt attempt) {
        return ledger.loweredScores(labId, attempt.student(), attempt.graded().digest()).stream()
                .map(LoweredScore::score)
                .toList();
    }

    private Set<String> labsWithPoints() {
        Set<String> labs = new TreeSet<>(ledger.labs());
        for (Rubric rubric : ledger.rubrics().values()) {
            rubric.rows().forEach(row -> labs.add(row.labId()));
            rubric.flaws().stream()
                    .filter(flaw -> flaw.kind() == Rubric.Flaw.Kind.UNCOUNTED)
                    .forEach(flaw -> labs.add(flaw.cell().labId()));
        }
        for (Entry entry : ledger.entries()) {
            if (entry.decision() instanceof Decision.Award award) {
                labs.add(award.labId());
            }
        }
        return labs;
    }

    /** The marking that a lab's grades still wait for, sorted by item or file; empty if there is none. */
    public List<Unmarked> unmarked(String labId) {
        return unmarked.getOrDefault(labId, List.of());
    }

    /** The settings under which a lab's grades were calculated. */
    public CourseFile.LabSettings settings(String labId) {
        return ledger.course().flatMap(course -> course.lab(labId)).orElse(CourseFile.LabSettings.DEFAULT);
    }

    /** Such an attempt still has the score of the student's own code, which does not count. */
    private boolean hasUngradedRepair(String labId, Attempt attempt) {
        return attempt.repair().isEmpty()
                && RepairHistory.of(ledger, labId, attempt)
                        .current()
                        .filter(entry -> entry.decision() instanceof Decision.Repair repair && !repair.isNone())
                        .isPresent();
    }

    private Standing standing(String labId, Student student, ManualPoints manual, Problems found) {
        Person person = ledger.classList().withId(student.id()).orElseThrow();
        List<Step> facts = new ArrayList<>();
        List<Membership> rows = ledger.memberships(labId, person);
        ledger.group(labId, person)
                .ifPresent(group -> facts.add(Step.fact(
                        "group",
                        group,
                        rows.isEmpty() ? "" : rows.getLast().place().toString())));
        List<Attempt> all = ledger.submissions(labId).getOrDefault(student.id(), List.of());
        all.forEach(one -> one.withdrawal()
                .ifPresent(entry -> facts.add(
                        Step.fact("attempt " + Submission.abbreviate(one.digest()), "withdrawn", entry.label()))));
        Withdrawals withdrawals = new Withdrawals(ledger, labId, student, found);
        List<Attempt> counted = new ArrayList<>();
        for (Attempt one : ledger.counted(labId, student.id())) {
            if (withdrawals.isTakenBack(one)) {
                facts.add(Step.fact(
                        "attempt " + Submission.abbreviate(one.digest()), "replaced by the withdrawn files", ""));
            } else {
                counted.add(new UploadContents(ledger, labId).asCounted(one));
            }
        }
        if (!counted.stream().allMatch(Attempt::isDesignAlone)) {
            counted.removeIf(Attempt::isDesignAlone);
        }
        Set<String> accounts =
                counted.stream().map(one -> one.stored().account()).collect(Collectors.toSet());
        List<Push> pushes = ledger.pushes(labId).stream()
                .filter(push -> accounts.contains(push.account()))
                .toList();
        boolean isWaiting = !ledger.ungraded(labId, student.id()).isEmpty();
        return new Standing(
                sections.platformDeadline(labId, person),
                ledger.fact(labId, person, Fact.Kind.LOCAL_CLOCK).isPresent(),
                settings(labId),
                // A grade that staff have set waits for nothing, so its explanation must leave hidden marks out.
                manual.of(
                        student,
                        rules.setGrade(labId, student.id()).isEmpty()
                                || marking(labId).isPublished()),
                rules.setGrade(labId, student.id()),
                facts,
                counted.stream()
                        .filter(one -> !isWaiting || !hasUngradedRepair(labId, one))
                        .toList(),
                isWaiting,
                all.stream()
                        .flatMap(one -> one.withdrawal().stream())
                        .map(entry -> "The submission was withdrawn: " + entry.reason())
                        .findFirst()
                        .or(() -> ledger.fact(labId, person, Fact.Kind.STATUS)
                                .map(status -> PlatformStatus.valueOf(status).forStudent())),
                ledger.readUntil(labId, person),
                stored(counted, one -> withdrawals.isAccepted(one) || found.isAnyAccepted(labId, one, pushes)),
                stored(
                        counted,
                        one -> ledger.isWaived(
                                Waiver.LAST_OF_EQUAL_ATTEMPTS,
                                one.provenance().firstRun().number())),
                counted.stream()
                        .filter(Attempt::hasFloor)
                        .collect(Collectors.toMap(
                                one -> one.graded().digest(), one -> loweredScores(labId, one), (one, _) -> one)));
    }

    private static Set<Submission> stored(List<Attempt> attempts, Predicate<Attempt> isWanted) {
        return attempts.stream().filter(isWanted).map(Attempt::stored).collect(Collectors.toSet());
    }

    /** A student's sections as the class list has them; empty if it has none. */
    public String section(Student student) {
        return String.join(
                "; ", ledger.sections(ledger.classList().withId(student.id()).orElseThrow()));
    }

    /** Whether the students differ in their sections, so that tables show them. */
    public boolean hasSections() {
        return ledger.students().stream().map(this::section).distinct().count() > 1;
    }

    /** The ids of the labs with submissions or manual points, in the order in which they are due. */
    public List<String> labs() {
        return List.copyOf(byLab.keySet());
    }

    /** All final grades, by lab and then by student. */
    public List<Mark> marks() {
        return byLab.values().stream().flatMap(List::stream).toList();
    }

    /** The final grades in one lab; empty if it has no submissions. */
    public List<Mark> marks(String labId) {
        return List.copyOf(byLab.getOrDefault(labId, List.of()));
    }

    /**
     * One student's term.
     *
     * @param marks one for each of {@link #labs}
     * @param total hundredths of a point
     * @param possible hundredths of a point in the labs from which the student is not excused
     */
    public record Row(Student student, List<Mark> marks, int total, int possible, int daysLate, int freeDaysLeft) {}

    /** A row for each student, sorted by id. */
    public List<Row> rows() {
        return students.stream()
                .filter(student -> isCovered.test(student.id()))
                .map(student -> {
                    List<Mark> marks = byStudent.getOrDefault(student.id(), List.of());
                    return new Row(
                            student,
                            marks,
                            marks.stream()
                                    .mapToInt(mark -> mark.points().orElse(0))
                                    .sum(),
                            marks.stream()
                                    .filter(mark -> !mark.isExcused())
                                    .mapToInt(mark -> mark.lab().maxPoints())
                                    .sum(),
                            marks.stream().mapToInt(Mark::daysLate).sum(),
                            FreeDays.of(policy, student.id()).after(marks).left());
                })
                .toList();
    }

    /** A final grade in a few characters, for a table: "75.2 (2d late)", "excused", "-". */
    public static String cell(Mark mark) {
        if (mark.isExcused()) {
            return "excused";
        }
        if (mark.points().isEmpty()) {
            return mark.isWaiting() ? "pending" : mark.isTooLate() ? "too late" : "-";
        }
        return StoredScore.points(mark.points().get())
                + (mark.daysLate() > 0 ? " (%dd late)".formatted(mark.daysLate()) : "");
    }

    /** The same, and whether exports withhold it. */
    public String cellWithState(Mark mark) {
        return cell(mark, isWithheld(mark));
    }

    /** The same for a grade that is known to be withheld or released. */
    public static String cell(Mark mark, boolean isWithheld) {
        return cell(mark) + (isWithheld && !mark.isWaiting() ? " (withheld)" : "");
    }

    /** How many days late work at this time would be for the student of a final grade; 0 if it would be on time. */
    public int daysLate(Mark mark, Instant time) {
        return Calculation.daysLate(policy, mark, time);
    }

    /**
     * Whether the assignment of a final grade is still open for its student: it has a deadline, which has not passed.
     * Extensions and the grace period count, but late days do not.
     */
    public boolean isOpen(Mark mark) {
        return mark.basis().deadline().isPresent() && daysLate(mark, ledger.loadedAt()) == 0;
    }

    private boolean isOpen(String labId, String studentId) {
        return byStudent.getOrDefault(studentId, List.of()).stream()
                .anyMatch(mark -> mark.labId().equals(labId) && isOpen(mark));
    }

    /** The pushes to the repositories of a final grade, even those that are no attempts; oldest first. */
    public List<Push> pushes(Mark mark) {
        Stream<Inquiry> grade = Stream.ofNullable(inquiry(mark));
        return grade.flatMap(one -> one.pushes().items(mark)).map(Item::push).toList();
    }

    /** Whether an assignment shares its repositories, so that a late push counts only if it raises the grade. */
    public boolean isCheckpoint(String labId) {
        return policy.checkpoints().contains(labId);
    }

    /** The rules that apply, with each student's exceptions under their id. */
    public Policy policy() {
        return policy;
    }

    /** Whether the best attempt counts, and not the last. */
    public boolean countsBestAttempt() {
        return policy.attempts() == Policy.Attempts.BEST;
    }

    /** The last moments that are on time in a lab, for the class, sections and students with extensions; earliest first. */
    public List<Instant> cutoffs(String labId) {
        return Stream.concat(
                        Stream.concat(
                                        Stream.ofNullable(policy.due().get(labId)),
                                        settings(labId).sectionDue().values().stream())
                                .map(due -> due.toInstant()),
                        marks(labId).stream().flatMap(mark -> mark.basis().deadline().stream()))
                .map(time -> time.plus(policy.lateIn(labId).grace()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether work that is this many days late does not count. */
    public boolean isTooLate(String labId, int daysLate) {
        return daysLate > policy.lateIn(labId).maxDays();
    }

    /** All open problems, the blocking ones first. */
    public List<Problem> problems() {
        return withholding.problems();
    }

    /** The problems that concern a grade, including those in earlier labs that could change its free late days. */
    public List<Problem> problemsOf(Mark mark) {
        return withholding.problemsOf(mark);
    }

    /** Whether a problem names most of the class, and too many students to list. */
    public boolean isWidespread(Problem problem) {
        long named = problem.namedStudents();
        boolean hasGrades = problem.labId().isEmpty() ? !byLab.isEmpty() : byLab.containsKey(problem.labId());
        return named > MAX_LISTED
                && problem.type() != DoubtReason.FORBIDDEN_CALL
                && 2 * named > (hasGrades ? students.size() : 0);
    }

    /** Whether exports and feedback leave a grade out. */
    public boolean isWithheld(Mark mark) {
        return problemsOf(mark).stream().anyMatch(Problem::isBlocking);
    }

    /** The grades of a lab as exports and feedback show them. */
    public List<Mark> releasedMarks(String labId) {
        return marks(labId).stream()
                .map(mark -> isWithheld(mark) ? withheld(mark) : mark)
                .toList();
    }

    /** Whether the attempt that counts is another student's, and a problem puts its sharing in doubt. */
    public boolean mayBeOthersWork(Mark mark) {
        return mark.reportedAttempt().filter(visibleTo(mark).negate()).isPresent();
    }

    private Mark withheld(Mark mark) {
        List<Problem> causes =
                problemsOf(mark).stream().filter(Problem::isBlocking).toList();
        Mark.Hold hold = Mark.Hold.STUDENT;
        if (causes.stream().anyMatch(Problem::needsStaff)) {
            hold = Mark.Hold.STAFF;
        } else if (causes.stream().anyMatch(one -> one.type() instanceof ProblemType type && type.awaitsMarkers())) {
            hold = Mark.Hold.MARKING;
        } else if (causes.stream().anyMatch(one -> one.type() == ProblemType.UPLOAD_WAITING)) {
            hold = Mark.Hold.GRADING;
        }
        return mark.withheld(hold, visibleTo(mark));
    }

    private Predicate<Attempt> visibleTo(Mark mark) {
        boolean isShared = GroupWork.isShared(this, mark);
        return attempt -> isShared
                || ledger.classList()
                        .owner(attempt.stored().account())
                        .map(Person::student)
                        .equals(Optional.of(mark.student()));
    }

    /** The problems without the notes that the last update has shown. */
    public List<Problem> news() {
        Set<String> shown = new HashSet<>(
                List.of(ledger.setting("", Setting.SHOWN_NOTES).orElse("").split(" ", -1)));
        return problems().stream()
                .filter(problem -> problem.isBlocking() || !problem.awaitsStudents())
                .map(problem -> problem.isBlocking() || (problem.type().isAcceptable() && !problem.isSpared())
                        ? problem
                        : problem.with(
                                problem.cases().stream()
                                        .filter(one -> problem.isSpared()
                                                ? problem.cases().stream()
                                                        .anyMatch(any -> !shown.contains(any.evidence()))
                                                : !shown.contains(one.evidence()))
                                        .toList(),
                                problem.isSpared()))
                .filter(problem -> !problem.cases().isEmpty())
                .toList();
    }

    /** The {@link #news} of these labs and of the whole course, except for what the grades' remarks already say. */
    public List<String> warnings(List<String> labIds) {
        return news().stream()
                .filter(problem -> problem.labId().isEmpty() || labIds.contains(problem.labId()))
                .filter(problem -> problem.type() != ProblemType.UNGRADABLE && problem.type() != ProblemType.TOO_LATE)
                .map(Problem::describe)
                .toList();
    }

    /** For each lab, a line about the students who can still fix what withholds their grades, and what is left to mark. */
    public List<String> progress() {
        return labs().stream().flatMap(lab -> progress(lab).stream()).toList();
    }

    /** The same for one lab. */
    public List<String> progress(String lab) {
        List<String> lines = new ArrayList<>();
        List<String> students = problems().stream()
                .filter(one -> one.labId().equals(lab) && one.isBlocking() && one.awaitsStudents())
                .flatMap(one -> one.students().stream())
                .distinct()
                .sorted()
                .toList();
        if (!students.isEmpty()) {
            lines.add("%s: still open, so unfinished work is left to %s".formatted(lab, Problem.listed(students)));
        }
        waitingFor(lab, ProblemType.UPLOAD_WAITING)
                .forEach(names -> lines.add("%s: uploads of %s are waiting to be graded".formatted(lab, names)));
        unmarked(lab).forEach(one -> lines.add(lab + ": " + one.describe()));
        waitingFor(lab, ProblemType.CHANGED_WORK)
                .forEach(names -> lines.add("%s: the marks of %s are for other work, and a marker must confirm them"
                        .formatted(lab, names)));
        waitingFor(lab, ProblemType.UNPUBLISHED)
                .forEach(names -> lines.add("%1$s: the grades of %2$s wait for `assay class publish-marks --lab %1$s`"
                        .formatted(lab, names)));
        return lines.stream().map(Wording::oneLine).toList();
    }

    private Stream<String> waitingFor(String labId, ProblemType type) {
        return problems().stream()
                .filter(one -> one.labId().equals(labId) && one.type() == type)
                .map(one -> Problem.listed(one.students().stream().sorted().toList()));
    }

    /** A line for each problem, except for work in progress and the notes that only say that a rule was applied. */
    public List<String> attention() {
        return problems().stream()
                .filter(one -> one.type().needsAttention() && !one.isInProgress())
                .map(Problem::describe)
                .toList();
    }
}
