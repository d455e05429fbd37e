package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.MarkSheet;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.calculate.ledger.Reviews;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.DesignAnswer;
import dev.assay.grader.course.write.feedback.MarkerFolders;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.reports.ScoreJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One student's work in one assignment, for a member of staff who may mark it. Only {@link MarkingDesk} makes these, after
 * checking that. The grade is the view's, but the marks are those that the database has now. For one request.
 */
public final class WorkToMark {
    final CourseView view;
    final Member.Staff reader;
    final Reviews reviews;
    final Person person;

    private final ClassStore store;
    private final Mark mark;
    private final MarkSheet sheet;

    /** How far marking is. */
    public enum State {
        /** No attempt counts, the student is excused, or the grade is set. */
        NOTHING_TO_MARK,
        /** The student or a partner can still submit on time. */
        OPEN,
        GRADING,
        UNMARKED,
        /** The marks are for other work than that which counts. */
        CHANGED,
        MARKED
    }

    /**
     * A rubric item with the student's points.
     *
     * @param entered the slot from the browser; empty if it has never been filled
     * @param fromFile the points that a rubric file gives
     */
    public record Item(RubricItem declared, Optional<Entry> entered, Optional<Standing.Item> fromFile) {
        boolean hasPoints() {
            return fromFile.isPresent()
                    || entered.filter(one -> !MarkSheet.marking(one).isCleared())
                            .isPresent();
        }
    }

    /** A comment at its place in the work that counts. Its {@code entry} may be for other work. */
    public record Comment(String id, Entry entry, LineComment content) {}

    WorkToMark(CourseView view, ClassStore store, Reviews reviews, Member.Staff reader, Mark mark) {
        this.view = view;
        this.store = store;
        this.reviews = reviews;
        this.reader = reader;
        this.mark = mark;
        person = view.ledger().classList().withId(mark.student().id()).orElseThrow();
        sheet = sheetFor(view.term().marking(mark.labId()).work(mark));
    }

    MarkSheet sheetFor(MarkedWork work) {
        return MarkSheet.of(reviews.inForce(mark.labId(), person.id()), work);
    }

    /** The calculated grade, which may be withheld, and may not have the latest marks yet. */
    public Mark mark() {
        return mark;
    }

    /** The marks as they apply to the work that counts. */
    public MarkSheet sheet() {
        return sheet;
    }

    /** The name of the student's group; empty if they work alone. */
    public Optional<String> group() {
        return view.ledger().group(mark.labId(), person);
    }

    /** Whether students see what is entered. */
    public boolean isPublished() {
        return reviews.publication(mark.labId()).isPresent();
    }

    /** Equal for the members of a group for whom the same work counts. */
    List<Object> unit() {
        return List.of(mark.labId(), group().isPresent(), group().orElse(person.id()), sheet.work());
    }

    /** A student is marked once they have each required item. If none is required, any mark or comment will do. */
    public State state() {
        boolean hasWork = mark.attempt().isPresent() || !sheet.work().design().isEmpty();
        List<Item> items = items();
        boolean isComplete = items.stream()
                        .allMatch(one -> one.hasPoints() || one.declared().isOptional())
                && (items.stream().anyMatch(Item::hasPoints) || !sheet.filled().isEmpty());
        boolean isAwaited = hasWork || (mark.points().isPresent() && !mark.isMissing());
        if (mark.isExcused() || mark.isSet()) {
            return State.NOTHING_TO_MARK;
        } else if (mark.isWaiting()) {
            return State.GRADING;
        } else if (!isAwaited && sheet.filled().isEmpty()) {
            return State.NOTHING_TO_MARK;
        } else if (isComplete && sheet.unconfirmed().isEmpty()) {
            return State.MARKED;
        } else if (isOpen()) {
            return State.OPEN;
        }
        return sheet.unconfirmed().isEmpty() ? State.UNMARKED : State.CHANGED;
    }

    /** Whether the student, or a member of their group, can still submit on time. */
    public boolean isOpen() {
        Stream<Mark> partners = group().stream()
                .flatMap(name -> view.ledger().groups(mark.labId()).getOrDefault(name, List.of()).stream())
                .flatMap(partner -> view.grades().calculated(mark.labId(), partner.id()).stream());
        return Stream.concat(Stream.of(mark), partners)
                .anyMatch(one -> !one.isExcused() && view.term().isOpen(one));
    }

    /** The declared items, and then those that still have points from the browser, so that they can be removed. */
    public List<Item> items() {
        List<RubricItem> declared = new ArrayList<>(view.term().items(mark));
        for (Entry entry : sheet.points()) {
            String name = ((Decision.ItemPoints) entry.decision()).item();
            if (RubricItem.find(declared, name).isEmpty()) {
                declared.add(RubricItem.named(name, RubricItem.Kind.LISTED));
            }
        }
        List<Standing.Item> fromFiles = view.term().pointsFromFiles(mark);
        return declared.stream()
                .filter(item -> item.kind() != RubricItem.Kind.IGNORED)
                .map(item -> new Item(
                        item,
                        Optional.ofNullable(sheet.slots().get(Decision.ItemPoints.slotOf(item.name()))),
                        fromFiles.stream()
                                .filter(one -> one.name().equalsIgnoreCase(item.name()))
                                .findFirst()))
                .toList();
    }

    /** The comments, in the order in which they were first written. */
    public List<Comment> comments() {
        List<Comment> comments = new ArrayList<>();
        for (Entry entry : sheet.filled()) {
            if (entry.decision() instanceof Decision.Comment one) {
                LineComment moved = new WorkChanges(one.work(), sheet.work(), store).moved(one.content());
                comments.add(new Comment(one.id(), entry, moved));
            }
        }
        return comments;
    }

    /** A unified diff from each piece of work that has unconfirmed marks to the work that counts. */
    public List<String> changes() {
        return sheet.unconfirmed().stream()
                .map(entry -> MarkSheet.marking(entry).work())
                .distinct()
                .map(marked -> new WorkChanges(marked, sheet.work(), store).diff())
                .toList();
    }

    /** The graded sources of the attempt that counts. */
    public List<SourceFile> sources() {
        return sourcesOf(sheet.work());
    }

    List<SourceFile> sourcesOf(MarkedWork work) {
        return store.submission(work.sources()).map(SubmittedSources::files).orElse(List.of());
    }

    /** The design answer that counts, or the one in late work. */
    public DesignAnswer design(boolean late) {
        return DesignAnswer.of(view.term().marking(mark.labId()).designs().of(mark, late), store);
    }

    /** The other documents and pictures in the upload that counts. */
    public Documents documents() {
        return DesignAnswer.joined(view.term().marking(mark.labId()).designs().documents(mark), store);
    }

    /** The report on the attempt that counts, with the hidden tests, as a page without scripts. */
    public Optional<byte[]> report() {
        return mark.attempt().map(one -> MarkerFolders.report(one, mark.lab().testPoints(), List.of(), store));
    }

    /** The test results of the attempt that counts, with the hidden tests, and before any correction. */
    public Optional<Scorecard> results() {
        return mark.attempt().map(one -> ScoreJson.read(store.scoreJson(one.grade())));
    }

    /** The actions on the student's marks, newest first. */
    public List<ShownAction> history() {
        return reviews.history(mark.labId(), person.id()).reversed().stream()
                .filter(entry -> entry.decision() instanceof Decision.Marking)
                .map(entry -> ShownAction.of(entry, reviews.isInForce(entry), view, store))
                .toList();
    }

    /** The name of the person who has recorded an action. */
    public String authorOf(Entry entry) {
        return ShownAction.of(entry, true, view, store).author();
    }

    /**
     * The points that a request is about.
     *
     * @param text as in "7 of 10"
     * @param version the number of the last action that has changed them; 0 if none has
     */
    public record Disputed(String text, long version) {}

    /** The points that one of the {@link #requests} is about, as they are now. */
    public Disputed disputed(Decision.Request request) {
        if (request.isAboutTest()) {
            return mark.attempt().flatMap(one -> ofTest(one, request.subject())).orElse(new Disputed("no points", 0));
        }
        return item(request.subject())
                .map(item -> {
                    String points = item.fromFile()
                            .map(one -> StoredScore.points(one.points()))
                            .or(() -> item.entered()
                                    .map(one -> MarkSheet.marking(one).value()))
                            .filter(text -> !text.isEmpty())
                            .map(text ->
                                    item.declared().kind() == RubricItem.Kind.DEDUCTION ? text.replace("-", "") : text)
                            .orElse("none");
                    return new Disputed(
                            points + " of " + StoredScore.points(item.declared().max()),
                            item.entered().map(Entry::number).orElse(0L));
                })
                .orElse(new Disputed("no points", 0));
    }

    Optional<Item> item(String name) {
        return items().stream()
                .filter(one -> one.declared().name().equalsIgnoreCase(name))
                .findFirst();
    }

    private Optional<Disputed> ofTest(Attempt attempt, String id) {
        int scale = scaleOf(attempt);
        long version = attempt.corrections().stream()
                .filter(one -> one.testId().equals(Optional.of(id)))
                .mapToLong(Correction::number)
                .max()
                .orElse(0);
        return attempt.pointsOfTest(id, scale)
                .map(points -> new Disputed(
                        "%s of %s"
                                .formatted(
                                        StoredScore.points(points),
                                        StoredScore.points(maxOf(attempt, Optional.of(id)))),
                        version));
    }

    /** What pages show as an attempt's full score, in hundredths of a point: the assignment's, unless tests do not count. */
    public int scaleOf(Attempt attempt) {
        return mark.lab().testPoints() > 0
                ? mark.lab().testPoints()
                : attempt.score().max();
    }

    /** The maximum of one of an attempt's tests on that scale, or else of all. */
    int maxOf(Attempt attempt, Optional<String> testId) {
        return Correction.testMaxIn(attempt.score(), testId)
                .map(max -> Points.scaled(max, scaleOf(attempt)))
                .orElse(scaleOf(attempt));
    }

    /** The student's regrade requests that the reader may answer, oldest first. */
    public List<RegradeRequest> requests() {
        return RegradeRequest.among(reviews.inForce(mark.labId(), person.id())).stream()
                .filter(one -> reader.isInstructor() || !one.request().isAboutTest())
                .toList();
    }
}
