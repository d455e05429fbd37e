package dev.assay.grader.course.workflow;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.SkeletonVersions;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.github.GitHub;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.github.PostQueue;
import dev.assay.grader.course.github.PushCollector;
import dev.assay.grader.course.github.ResultPoster;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.Cap;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.store.StoreDatabase;
import dev.assay.grader.course.store.StoreLock;
import dev.assay.grader.course.store.UploadRows;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.DesignReading;
import dev.assay.grader.course.update.EndedDecisions;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.update.Imports;
import dev.assay.grader.course.update.LabVersions;
import dev.assay.grader.course.update.PublishedResources;
import dev.assay.grader.course.update.RepairFolder;
import dev.assay.grader.course.update.SensitiveUseNote;
import dev.assay.grader.course.update.SettingFiles;
import dev.assay.grader.course.update.UpdateReport;
import dev.assay.grader.course.update.UploadFiling;
import dev.assay.grader.course.write.MatchNotes;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.course.write.feedback.FullFeedback;
import dev.assay.grader.course.write.feedback.LimitedFeedback;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabPack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One run of {@code class update}: reads the course's files, grades what is new, and reports what has changed.
 * {@code say} receives warnings and progress, and {@code print} the lines of the result. A verbose update lists
 * every new grade with its steps, and the files that were renamed or left out of each upload.
 */
public record ClassUpdate(
        Request request,
        Installation program,
        Grader grader,
        Grading execution,
        Consumer<String> say,
        Consumer<String> print,
        boolean isVerbose) {
    /** How long to wait for a result from the server's workers, which may have another version of Assay or Java. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(2);

    /**
     * What to update.
     *
     * @param repositories by assignment name, for the labs whose pushes are fetched from GitHub
     * @param regrades whether a lab that has changed is regraded
     * @param accepted the ids of the problems that the instructor accepts for {@code reason}
     */
    public record Request(
            CourseFile course,
            List<Assignment> assignments,
            GitHub github,
            Map<String, LabRepositories> repositories,
            boolean postsNothing,
            boolean regrades,
            boolean isDryRun,
            int threads,
            List<String> accepted,
            String reason,
            List<RepairRequest> repairs) {}

    /** Asks for a copy of the attempt that counts for a student, who is named as in other commands. */
    public record RepairRequest(String labId, String student) {}

    /** How an update ended. If several apply, the last one counts. */
    public enum Outcome {
        UP_TO_DATE,
        /** A grade is withheld until staff act. */
        BLOCKED,
        INVALID_INPUT,
        INCOMPLETE
    }

    /** Grades stored submissions, here or on workers. */
    public interface Grading {
        List<Result> grade(ClassGrading lab, List<Result> work) throws InterruptedException;
    }

    /**
     * Updates the grade database at {@code place}, or a temporary copy of it in a dry run.
     *
     * @throws UnusableDataException if the course file cannot be used; the message does not name the file
     */
    public Outcome run(String place, Function<String, Gradebook> connect)
            throws IOException, InterruptedException, UnusableDataException {
        new CourseDatabase(request.course(), place, say).check(request.isDryRun());
        if (request.isDryRun()) {
            try (TemporaryFolder temporary = new TemporaryFolder()) {
                Path copy = temporary.folder().resolve("class.db");
                Conversion.copy(place, copy);
                return update(copy.toString(), connect);
            }
        }
        // Two runs at once would both record a download, or post a result, that neither has seen yet.
        StoreDatabase.open(place).close();
        Optional<StoreLock> lock = StoreLock.tryTake(place);
        if (lock.isEmpty()) {
            if (!request.repositories().isEmpty()) {
                say.accept("another `assay class update` is using this grade database, so this one does nothing");
                return Outcome.UP_TO_DATE;
            }
            say.accept("waiting for another `assay class update` that is using this grade database");
        }
        try (StoreLock held = lock.isPresent() ? lock.get() : StoreLock.take(place)) {
            Outcome outcome = update(place, connect);
            if (held.isLost()) {
                say.accept(
                        "warning: this update lost its lock on the grade database, so another one may have run at the"
                                + " same time. Run it again. If the server did not restart, turn off transaction_timeout in"
                                + " the server and its pooler.");
            }
            return outcome;
        }
    }

    private Outcome update(String place, Function<String, Gradebook> connect)
            throws IOException, InterruptedException, UnusableDataException {
        try (Gradebook grades = connect.apply(place)) {
            CourseFolder folder = new CourseFolder(request.course(), grades, say);
            folder.recordFirstCourseFile();
            if (!request.isDryRun()) {
                new CourseDatabase(request.course(), place, say).remember(grades.store());
            }
            UpdateReport report = new UpdateReport(grades, program.labFolders().ids());
            folder.recordStatements(() -> {});
            Map<String, String> older = olderLabs(folder, grades);
            List<Assignment> assignments = request.assignments().stream()
                    .filter(one -> !older.containsKey(one.name()))
                    .toList();
            boolean isComplete = true;
            boolean isValid = true;
            Map<String, RepairFolder> repairs = new TreeMap<>();
            Map<String, String> cautions = new TreeMap<>();
            for (Assignment assignment : assignments) {
                String labId = assignment.name();
                cautions.put(labId, new LabVersions(grades, labId).cautionBeforeRegrade());
                isComplete &= grade(assignment, folder, grades);
                Intake intake = grades.store().keepingTexts(grader.intake(assignment.lab()));
                repairs.put(labId, new RepairFolder(request.course(), labId, grades, intake, say));
                isValid &= repairs.get(labId).read(request.isDryRun());
                isComplete &= grade(
                        labId,
                        grades,
                        new ClassGrading(assignment, grader, grades.store()),
                        grades.ledger().ungraded(labId).stream()
                                .filter(one -> one.key().isRepair())
                                .map(Result::stored)
                                .toList());
            }
            // These need the term, which would be calculated again after reading each lab.
            for (Assignment assignment : assignments) {
                isComplete &= regrade(assignment, report, grades);
                isComplete &= tryCopies(assignment, report.term(), grades);
                report.audit(assignment.name(), grader.intake(assignment.lab()));
            }
            // Last, so that a limit on writing cannot keep a lab from being read.
            isComplete &= post(assignments, report, grades);
            isValid &= accept(grades, report.term());
            Term term = report.term();
            // What is recorded from here on changes no grade, so the ledger is not loaded again.
            Ledger ledger = grades.ledger();
            LimitedFeedback limited = new LimitedFeedback(term, ledger, grades.store(), labs()::get, Instant.now());
            int changed = report.printChanges(isVerbose, mark -> !limited.revealsResult(mark), print);
            print.accept(Wording.count(changed, "final grade")
                    + (request.isDryRun() ? " would change; nothing was stored" : " changed"));
            report.printMarkAgain(note -> print.accept("note: " + note));
            FeedbackFolder feedback = new FeedbackFolder(request.course(), grades.store(), ledger, say);
            for (String id : term.labs()) {
                for (Assignment assignment : assignments) {
                    if (!request.isDryRun() && assignment.name().equals(id)) {
                        Optional<String> held = whyFeedbackIsHeld(id, term);
                        held.ifPresent(why -> say.accept("%s gets standard feedback for now: %s".formatted(id, why)));
                        boolean isFull = request.course().isFullFeedback() && held.isEmpty();
                        Lab lab = assignment.lab();
                        isValid &= feedback.update(
                                id, lab.manifest(), grader.identity(lab), limited.marks(id, say), isFull);
                    }
                }
            }
            if (!request.isDryRun()) {
                feedback.removeStale(term);
            }
            ProblemReport problems = new ProblemReport(term, ledger, request.assignments(), isVerbose, print);
            term.problems().stream()
                    .filter(one -> one.type() == ProblemType.CHANGED_LAB)
                    .filter(one -> one.isBlocking() && cautions.containsKey(one.labId()))
                    .forEach(one -> problems.noteOnce(cautions.get(one.labId())));
            report.printNotes(isVerbose, note -> print.accept("note: " + note));
            for (Assignment assignment : assignments) {
                report.printForbiddenCalls(assignment.name(), problems::noteOnce);
                if (assignment.lab().manifest().setup().allowsAll()) {
                    SensitiveUseNote.of(grades, term, assignment.name()).ifPresent(problems::noteOnce);
                }
                new MatchNotes(assignment.name(), ledger, grades.store(), print)
                        .printFor(term, program, assignment.lab().manifest());
            }
            older.forEach((labId, advice) -> {
                print.accept("problem: " + advice);
                print.accept("  The submissions, repairs and feedback of %s were not updated.".formatted(labId));
            });
            boolean needsStaff = problems.print(older.keySet()) || !older.isEmpty();
            problems.remember(grades.history());
            Outcome ofGrades = needsStaff ? Outcome.BLOCKED : Outcome.UP_TO_DATE;
            for (String labId : request.isDryRun() ? Set.<String>of() : repairs.keySet()) {
                isValid &= repairs.get(labId)
                        .offer(
                                term,
                                request.repairs().stream()
                                        .filter(one -> one.labId().equals(labId))
                                        .map(RepairRequest::student)
                                        .toList(),
                                print);
            }
            return !isComplete
                    ? Outcome.INCOMPLETE
                    : isValid && !folder.hasInvalidFile() ? ofGrades : Outcome.INVALID_INPUT;
        }
    }

    /** Empty if the course gives standard feedback, or its full feedback need not wait. */
    private Optional<String> whyFeedbackIsHeld(String name, Term term) {
        if (!request.course().isFullFeedback()) {
            return Optional.empty();
        }
        return new FullFeedback(term, Optional.of(request.course()), labs()::get).whyHeld(name, Instant.now());
    }

    private Map<String, Lab> labs() {
        Map<String, Lab> labs = new TreeMap<>();
        request.assignments().forEach(one -> labs.put(one.name(), one.lab()));
        return labs;
    }

    /** The assignments that this folder must not grade, each with the reason. */
    private Map<String, String> olderLabs(CourseFolder folder, Gradebook grades) throws IOException {
        Map<String, String> older = new TreeMap<>();
        for (Assignment assignment : request.assignments()) {
            Lab lab = assignment.lab();
            LabVersions versions = new LabVersions(grades, assignment.name());
            Optional<String> objection = versions.objectionTo(lab, grader);
            if (objection.isPresent()) {
                older.put(assignment.name(), objection.get());
                folder.settingFiles(assignment.name())
                        .recordBuild(sources(program, lab), grader.identity(lab).labDigest());
                continue;
            }
            Optional<Instant> replaced = versions.overridesReplacedAt(lab, grader, request.course());
            if (replaced.isPresent()) {
                older.put(assignment.name(), versions.overridesAdvice(replaced.get()));
                folder.settingFiles(assignment.name()).recordReplacedOverrides(replaced.get());
            }
        }
        return older;
    }

    /** Returns whether every push was fetched and every submission has a result. */
    private boolean grade(Assignment assignment, CourseFolder folder, Gradebook grades)
            throws IOException, InterruptedException, UnusableDataException {
        String labId = assignment.name();
        Lab lab = assignment.lab();
        GradingSettings settings = GradingSettings.of(lab);
        requireSettings(folder, labId, settings);
        settings.differences(grades, labId)
                .forEach(one -> say.accept("regrading %s, because %s".formatted(labId, one)));
        recordSettings(Optional.of(request.course()), grades, assignment, grader, program, say);
        ClassGrading grading = new ClassGrading(assignment, grader, grades.store());
        Imports imports = new Imports(
                grades,
                labId,
                grader.intake(lab),
                uploads -> described(labId, grading.receive(uploads, request.threads())));
        Ledger before = grades.ledger();
        boolean isRead = folder.submissions(labId).read(imports);
        for (Result upload : UploadFiling.file(assignment, grader, grades)) {
            if (upload.status() != Status.RECEIVED) {
                say.accept("%s: an upload of %s could not be read: %s"
                        .formatted(labId, upload.student().id(), upload.message()));
                isRead = false;
            }
        }
        LabRepositories repositories = request.repositories().get(labId);
        boolean isFetched = repositories == null
                || new PushCollector(
                                request.github(),
                                repositories,
                                Term.of(grades.ledger(), List.of(labId)).cutoffs(labId),
                                grades.store(),
                                one -> grading.receive(one, 1),
                                say)
                        .collect();
        boolean isGraded = grade(labId, grades, grading, imports.needingScore());
        new DesignReading(grades, request.course(), labId, grader.intake(lab)).complete(say);
        new EndedDecisions(grades, labId).since(before).forEach(note -> print.accept("note: " + note));
        return isGraded && isRead && isFetched;
    }

    private boolean grade(String labId, Gradebook grades, ClassGrading grading, List<Result> work)
            throws InterruptedException {
        if (work.isEmpty()) {
            return true;
        }
        say.accept("%s: grading %s".formatted(labId, Wording.count(work.size(), "submission")));
        return execute(grades, grading, work);
    }

    /** Beside a server, work goes through its queue, so that students' uploads come first. What stays there is graded here. */
    private boolean execute(Gradebook grades, ClassGrading grading, List<Result> work) throws InterruptedException {
        UploadRows server = grades.store().uploads();
        List<Result> results = work;
        if (!request.isDryRun() && server.isServed(Instant.now())) {
            say.accept("waiting for the server's workers");
            results = grading.gradeByWorkers(
                    work, (_, _) -> {}, idle -> idle.compareTo(MAX_IDLE) < 0 && server.isServed(Instant.now()));
        }
        // An attempt here also tells the user why a worker has failed.
        List<Result> left = results.stream()
                .filter(one -> one.status() == Status.RECEIVED || one.status() == Status.TROUBLE)
                .map(one -> new Result(one.student(), one.submission(), Status.RECEIVED, ""))
                .toList();
        Set<Status> failures = Set.of(Status.TROUBLE, Status.DIFFERENT);
        return left.isEmpty()
                || execution.grade(grading, left).stream().map(Result::status).noneMatch(failures::contains);
    }

    /** Accepts the requested problems. Returns false, after saying why, if one of them cannot be accepted. */
    private boolean accept(Gradebook grades, Term found) {
        List<String> ids = new ArrayList<>();
        for (String id : request.accepted()) {
            try {
                ids.add(Decisions.acceptable(id, found).id());
            } catch (Refusal refusal) {
                say.accept("--accept %s: %s".formatted(id, refusal.getMessage()));
            }
        }
        if (request.isDryRun()) {
            ids.forEach(id -> print.accept("problem %s would be accepted".formatted(id)));
        }
        if (!ids.isEmpty()) {
            Decisions decisions = new Decisions(grades, program.labFolders().ids(), System.getProperty("user.name"));
            decisions.accept(ids, request.reason()).actions().stream()
                    .filter(_ -> !request.isDryRun())
                    .forEach(one -> print.accept(
                            "%s (`assay class undo %d` reverts this)".formatted(one.summary(), one.number())));
        }
        return ids.size() == request.accepted().size();
    }

    /** Replaces the scores from other versions of a lab, unless the instructor has accepted them. */
    private boolean regrade(Assignment assignment, UpdateReport report, Gradebook grades) throws InterruptedException {
        String labId = assignment.name();
        Lab lab = assignment.lab();
        Set<ProblemReason> outdated = Set.of(ProblemType.CHANGED_LAB, ProblemType.CHANGED_HINTS);
        if (!request.regrades()
                || report.term().problems().stream()
                        .noneMatch(one -> one.labId().equals(labId) && outdated.contains(one.type()))) {
            return true;
        }
        say.accept("regrading %s, because the lab has changed".formatted(labId));
        String digest = grader.identity(lab).labDigest();
        SkeletonVersions skeletons = new SkeletonVersions(grades.ledger(), labId);
        Predicate<GradeInputs> isCurrent = score -> score.labDigest().equals(digest) && skeletons.isLatest(score);
        List<Result> work = grades.ledger().submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(one -> one.graded().wasRead()
                        && !isCurrent.test(one.grade().key().identity()))
                .map(one -> Result.stored(one.graded()))
                .distinct()
                .toList();
        return grade(labId, grades, new ClassGrading(assignment, grader, grades.store()), work);
    }

    /** Grades the spare copies and branches that could raise a grade. */
    private boolean tryCopies(Assignment assignment, Term term, Gradebook grades) throws InterruptedException {
        List<Result> work = CopyTrials.of(term, assignment.name(), grader.identity(assignment.lab()), grades);
        if (work.isEmpty()) {
            return true;
        }
        say.accept(CopyTrials.announcement(assignment.name(), work));
        return execute(grades, new ClassGrading(assignment, grader, grades.store()), work);
    }

    /** Throws if an assignment was graded with overrides or a key that the course file has lost. */
    public static void requireSettings(CourseFolder folder, String labId, GradingSettings settings)
            throws IOException, UnusableDataException {
        Optional<String> forgotten = folder.settingFiles(labId).forgottenField(settings);
        if (forgotten.isPresent()) {
            throw new UnusableDataException(
                    ("%s was graded with a setting that the course file does not have; add %s to it, or run"
                                    + " `assay class regrade --lab %s` to grade without it")
                            .formatted(labId, forgotten.get(), labId));
        }
    }

    /** Records the overrides and the key under which a lab is graded from now on. */
    public static void recordSettings(
            Optional<CourseFile> course,
            Gradebook grades,
            Assignment assignment,
            Grader grader,
            Installation program,
            Consumer<String> say)
            throws IOException {
        String labId = assignment.name();
        Lab lab = assignment.lab();
        GradingSettings.recordGoals(grades, labId, !lab.manifest().goals().isEmpty());
        grades.history().record(labId, Setting.CAP_NAMES, String.join("\n", Cap.namesIn(lab.manifest())));
        String digest = grader.identity(lab).labDigest();
        GradingSettings.recordSkeleton(grades, labId, lab.skeletonDigest());
        GradingSettings.recordVersion(grades, labId, digest, lab::digestWithoutHints);
        new LabVersions(grades, labId).record(lab, grader);
        GradingSettings.of(lab).record(grades, labId, digest);
        new PublishedResources(grades.history(), labId).record(digest, () -> grader.intake(lab), sources(program, lab));
        if (course.flatMap(file -> file.lab(labId)).isPresent()) {
            SettingFiles files = new CourseFolder(course.get(), grades, say).settingFiles(labId);
            files.recordBuild(sources(program, lab), digest);
            files.record(sources(program, lab));
        }
    }

    private static Optional<Path> sources(Installation program, Lab lab) {
        String id = lab.manifest().id();
        return program.packOf(id)
                .flatMap(LabPack::sources)
                .map(root -> root.resolve("labs").resolve(id));
    }

    /** Returns the uploads, after saying what is unusual about them if the update is verbose. */
    private List<Result> described(String labId, List<Result> uploads) {
        if (isVerbose) {
            SkippedStudents notes = new SkippedStudents();
            uploads.stream()
                    .filter(one ->
                            one.status() == Status.RECEIVED && !one.message().isEmpty())
                    .forEach(one -> notes.add(
                            "the upload is unusual (%s)".formatted(one.message()),
                            one.student().label()));
            notes.notes().forEach(note -> say.accept(labId + ": " + note));
        }
        return uploads;
    }

    /** Returns false if a request failed. */
    private boolean post(List<Assignment> assignments, UpdateReport report, Gradebook grades) {
        if (request.repositories().isEmpty() || request.postsNothing() || request.isDryRun()) {
            return true;
        }
        PostQueue queue = new PostQueue(request.github(), say);
        for (Assignment assignment : assignments) {
            LabRepositories repositories = request.repositories().get(assignment.name());
            if (repositories != null) {
                new ResultPoster(
                                request.github(),
                                repositories,
                                (audience, card) ->
                                        audience.of(card, assignment.lab().manifest()),
                                grades,
                                report.term(),
                                queue,
                                whyFeedbackIsHeld(assignment.name(), report.term())
                                        .isPresent())
                        .enqueue(say);
            }
        }
        return queue.send(grades.history());
    }
}
