package dev.assay.grader.course.serving;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.calculate.ComparedAttempts;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Corrections;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.decide.Selection;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.ClassReport;
import dev.assay.grader.course.write.CodeMatches;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The {@link Decisions} of the command line, for an instructor's pages. The view has a decision when its method returns. */
public final class DecisionDesk {
    private final Supplier<CourseView> views;
    private final Gradebook book;
    private final Runnable refresh;

    DecisionDesk(Supplier<CourseView> views, Gradebook book, Runnable refresh) {
        this.views = views;
        this.book = book;
        this.refresh = refresh;
    }

    /**
     * Makes a decision in an instructor's name.
     *
     * @throws Refusal if the decision does, and so records nothing
     * @throws IllegalArgumentException for a marker
     */
    public synchronized Recorded decide(Member.Staff instructor, Function<Decisions, Recorded> decision) {
        requireInstructor(instructor);
        Recorded recorded = decision.apply(
                new Decisions(book, views.get().program().labFolders().ids(), instructor.id()));
        refresh.run();
        return recorded;
    }

    private static void requireInstructor(Member.Staff staff) {
        if (!staff.isInstructor()) {
            throw new IllegalArgumentException(staff.id() + " is no instructor");
        }
    }

    /** All of a student's attempts in an assignment, including withdrawn ones, the latest last. */
    public List<Attempt> attempts(WorkToMark work) {
        requireInstructor(work.reader);
        return work.view.ledger().submissions(work.mark().labId()).getOrDefault(work.person.id(), List.of());
    }

    /** Names an attempt in a decision. */
    public static Selection selection(WorkToMark work, Attempt attempt, boolean isForGroup) {
        return new Selection(
                work.person.id(),
                work.mark().labId(),
                Optional.of(attempt.digest()),
                attempt.submittedAt(),
                isForGroup);
    }

    /** Points that were typed on a page's {@linkplain WorkToMark#scaleOf scale}, in the form that {@link Corrections} takes. */
    public static String share(WorkToMark work, Attempt attempt, Optional<String> testId, String typed) {
        int max = work.maxOf(attempt, testId);
        return StoredScore.points(TypedText.points(typed, 0, max, points -> points >= 0 && points <= max)) + "/"
                + StoredScore.points(max);
    }

    /** Corrects a test of the attempt that counts, for the student's whole group. */
    void correctTest(WorkToMark work, String testId, String points, String reason) {
        Attempt attempt =
                work.mark().attempt().orElseThrow(() -> new Refusal(Refusal.Topic.SUBMISSION, "no attempt counts"));
        Optional<String> test = Optional.of(testId);
        decide(
                work.reader,
                decisions -> new Corrections(decisions)
                        .correct(
                                selection(work, attempt, work.group().isPresent()),
                                test,
                                Optional.of(share(work, attempt, test, points)),
                                reason));
    }

    /** The latest decisions, newest first, without marks and regrade requests. */
    public List<ShownAction> latest(Member.Staff instructor, int most) {
        requireInstructor(instructor);
        CourseView view = views.get();
        return shown(view, view.ledger().history().reversed().stream(), most);
    }

    /** The decisions about the attempts of a student and their group in an assignment, newest first. */
    public List<ShownAction> about(WorkToMark work) {
        requireInstructor(work.reader);
        Ledger ledger = work.view.ledger();
        List<Person> people =
                work.group().map(ledger.groups(work.mark().labId())::get).orElse(List.of(work.person));
        Stream<Entry> own = ledger.history().reversed().stream()
                .filter(entry -> entry.decision() instanceof Decision.AboutSubmission about
                        && about.submission().labId().equals(work.mark().labId())
                        && ledger.owner(about.submission().account())
                                .filter(people::contains)
                                .isPresent());
        return shown(work.view, own, Integer.MAX_VALUE);
    }

    private List<ShownAction> shown(CourseView view, Stream<Entry> entries, int most) {
        return entries.filter(entry -> !(entry.decision() instanceof Decision.Undo))
                .limit(most)
                .map(entry -> ShownAction.of(entry, view.ledger().reviews().isInForce(entry), view, book.store()))
                .toList();
    }

    /** The class report on an assignment that has grades, as a page without scripts. */
    public byte[] classReport(Member.Staff instructor, String labId, String title) throws IOException {
        requireInstructor(instructor);
        CourseView view = views.get();
        Ledger ledger = view.ledger();
        List<Mark> marks = view.term().marks(labId);
        List<Attempt> counted =
                marks.stream().flatMap(mark -> mark.attempt().stream()).toList();
        Optional<CodeMatches> matches = SolutionDigests.find(view.program(), ledger.labOf(labId))
                .map(solutions -> CodeMatches.find(solutions, labId, counted, ledger, book.store()));
        return ClassReport.of(title, view.term(), labId, book.store(), book.similarity(labId), false)
                .html(ComparedAttempts.of(ledger, labId, marks), matches)
                .getBytes(UTF_8);
    }
}
