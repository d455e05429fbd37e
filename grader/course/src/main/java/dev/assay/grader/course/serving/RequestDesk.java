package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.store.Author;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.reports.ScoreJson;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes students' regrade requests, and staff's answers. Sending either again stores nothing. Methods throw a
 * {@link Refusal} if they store nothing for another reason, and a {@link StoreException} if the database fails.
 */
public final class RequestDesk {
    /** An erasure leaves the authors of the history alone, so a student is never named there. */
    private static final String AUTHOR = "the student";

    private final Supplier<CourseView> views;
    private final ClassStore store;
    private final MarkingDesk marking;
    private final DecisionDesk decisions;
    private final InstantSource clock;

    /** A test or a rubric item that a student can ask about. */
    public record Subject(boolean isTest, String id, String title) {}

    /**
     * A student's requests in one assignment.
     *
     * @param until the last moment for a request; empty if the assignment takes none
     * @param subjects what they can ask about now; empty before they have a grade, and after that moment
     */
    public record Requests(List<RegradeRequest> made, Optional<Instant> until, List<Subject> subjects) {}

    /**
     * A correction that comes with an answer.
     *
     * @param typed on the assignment's scale
     * @param read the work that the page shows
     * @param seen the {@linkplain WorkToMark.Disputed#version version} of the points that the page shows
     */
    public record NewPoints(String typed, MarkedWork read, long seen) {}

    RequestDesk(
            Supplier<CourseView> views,
            ClassStore store,
            MarkingDesk marking,
            DecisionDesk decisions,
            InstantSource clock) {
        this.views = views;
        this.store = store;
        this.marking = marking;
        this.decisions = decisions;
        this.clock = clock;
    }

    /** Empty for staff, and for an assignment that the student may not know of. */
    public Optional<Requests> of(Member reader, String labId) {
        CourseView view = views.get();
        Instant now = clock.instant();
        return view.lab(reader, labId, now)
                .flatMap(lab -> view.student(reader).map(student -> {
                    Optional<Instant> until = view.course()
                            .publications()
                            .get(labId)
                            .requestsUntil()
                            .map(ZonedDateTime::toInstant);
                    List<Subject> subjects = until.filter(last -> !now.isAfter(last))
                            .flatMap(_ -> new StudentWork(view, store, student, now).grade(lab))
                            .map(mark -> subjects(view, lab, mark))
                            .orElse(List.of());
                    return new Requests(
                            RegradeRequest.among(view.reviewsNow(store).inForce(labId, student.id())), until, subjects);
                }));
    }

    /** Only the tests that the student's report shows. */
    private List<Subject> subjects(CourseView view, ServedLab lab, Mark mark) {
        Stream<Subject> items = view.term().items(mark).stream()
                .filter(item -> item.kind() != RubricItem.Kind.IGNORED)
                .map(item -> new Subject(false, item.name(), item.name()));
        Stream<Subject> tests = mark.attempt().stream()
                .map(one -> lab.audience().of(ScoreJson.read(store.scoreJson(one.grade())), lab.manifest()))
                .flatMap(card -> card.tests().stream())
                .filter(test -> test.max() > 0)
                .map(test -> new Subject(true, test.id(), "%s: %s".formatted(test.id(), test.title())));
        return Stream.concat(items, tests).toList();
    }

    /** Stores a request. A student can have one open request about each subject. */
    public synchronized void ask(Member student, String labId, boolean isTest, String subject, String typed) {
        String text = TypedText.required(typed);
        Requests requests = of(student, labId).orElseThrow(() -> new Refusal(Topic.LAB, "there is no such assignment"));
        List<RegradeRequest> earlier = requests.made().stream()
                .filter(one -> one.request().isAboutTest() == isTest
                        && one.request().subject().equals(subject))
                .toList();
        if (earlier.stream().anyMatch(one -> one.question().reason().equals(text))) {
            return;
        } else if (requests.subjects().isEmpty()) {
            throw new Refusal(Topic.LAB, "regrade requests are not open for your grade in this assignment");
        } else if (requests.subjects().stream()
                .noneMatch(one -> one.isTest() == isTest && one.id().equals(subject))) {
            throw new Refusal(Topic.TEST, "choose a test or a rubric item of this assignment");
        } else if (earlier.stream().anyMatch(RegradeRequest::isOpen)) {
            throw new Refusal(Topic.TEST, "you have already asked about this; wait for the answer");
        }
        append(AUTHOR, new Decision.Request(labId, student.key(), isTest, subject), text);
    }

    /** The work that the request with this number is about, if the reader may answer that request. */
    public Optional<WorkToMark> workOf(Member.Staff reader, long number) {
        Ledger ledger = views.get().ledger();
        return store.history().entry(number).map(Entry::decision).stream()
                .flatMap(one -> one instanceof Decision.Request request
                        ? ledger
                                .owner(request.account())
                                .flatMap(person -> marking.student(reader, request.labId(), person.id()))
                                .stream()
                        : Stream.empty())
                .filter(work -> find(work, number).isPresent())
                .findFirst();
    }

    private static Optional<RegradeRequest> find(WorkToMark work, long number) {
        return work.requests().stream()
                .filter(one -> one.question().number() == number)
                .findFirst();
    }

    /**
     * Answers one of the {@linkplain WorkToMark#requests requests} about some work. A correction applies to the whole group.
     *
     * @param points empty to leave them as they are
     */
    public synchronized void answer(WorkToMark shown, long number, String typed, Optional<NewPoints> points) {
        String text = TypedText.required(typed);
        WorkToMark work = marking.reread(shown);
        RegradeRequest request =
                find(work, number).orElseThrow(() -> new Refusal(Topic.HISTORY, "there is no such request"));
        if (request.answer().isPresent()) {
            Entry earlier = request.answer().get();
            if (earlier.reason().equals(text)) {
                return;
            }
            throw new Refusal(
                    Topic.HISTORY,
                    "this was already answered by %s: %s".formatted(work.authorOf(earlier), earlier.reason()));
        }
        // The correction comes first, so that no answer is stored without it.
        Decision.Request about = request.request();
        points.ifPresent(one -> correct(work, about, one));
        append(work.reader.id(), new Decision.Answer(about.labId(), about.account(), number), text);
    }

    private void correct(WorkToMark work, Decision.Request about, NewPoints points) {
        WorkToMark.Disputed now = work.disputed(about);
        Optional<Standing.Item> fromFile = work.item(about.subject()).flatMap(WorkToMark.Item::fromFile);
        if (!points.read().equals(work.sheet().work())) {
            throw new Refusal(Topic.SUBMISSION, "other work counts now; reload the page, which keeps your answer");
        } else if (now.version() != points.seen()) {
            throw new Refusal(
                    Topic.HISTORY,
                    "the points have meanwhile changed to %s; reload the page, which keeps your answer"
                            .formatted(now.text()));
        } else if (about.isAboutTest()) {
            decisions.correctTest(work, about.subject(), points.typed(), "Changed after a regrade request.");
        } else if (fromFile.isPresent()) {
            throw new Refusal(
                    Topic.POINTS,
                    "these points come from %s; change them there, and answer without points"
                            .formatted(fromFile.get().source()));
        } else if (marking.savePoints(work, points.read(), about.subject(), points.typed(), points.seen())
                .isConflict()) {
            throw new Refusal(Topic.HISTORY, "a colleague has just changed these points; reload the page");
        }
    }

    private void append(String author, Decision decision, String text) {
        Author.runAs(author, () -> store.history().addDurably(List.of(new Entry(0, clock.instant(), text, decision))));
    }
}
