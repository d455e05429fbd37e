package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.MarkSheet;
import dev.assay.grader.course.calculate.ledger.Reviews;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.serving.WorkToMark.State;
import dev.assay.grader.course.store.Author;
import dev.assay.grader.course.store.ClassStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives staff the work that they may mark, and stores their points and comments. Each answer is empty both if the thing
 * does not exist and if the reader may not know of it.
 *
 * <p>A page sends each slot with the number of the action that it shows there. If a colleague or another tab has changed
 * the slot since, nothing is stored, and the page gets the other version. Sending a value again stores nothing either.
 * Methods throw a {@link Refusal} for a value that cannot be stored, and a {@link StoreException} if the database fails.
 */
public final class MarkingDesk {
    private static final Pattern COMMENT_ID = Pattern.compile("[\\w-]{1,64}");
    private static final int MAX_REUSABLE = 200;

    private final Supplier<CourseView> views;
    private final ClassStore store;
    private final Runnable refresh;
    private final InstantSource clock;
    private final Reservations reservations;

    /**
     * What a slot has after a request to fill it.
     *
     * @param entry empty if it has never been filled
     * @param isConflict whether that is another marker's version, and the request was not stored
     */
    public record Slot(Optional<Entry> entry, boolean isConflict) {}

    /** @param refresh calculates a new view */
    MarkingDesk(Supplier<CourseView> views, ClassStore store, Runnable refresh, InstantSource clock) {
        this.views = views;
        this.store = store;
        this.refresh = refresh;
        this.clock = clock;
        reservations = new Reservations(clock);
    }

    /** Whether staff may know of an assignment, and have duties in it. */
    public boolean mayMark(Member.Staff reader, String labId) {
        return views.get().lab(reader, labId, clock.instant()).isPresent() && reader.hasDutiesIn(labId);
    }

    /** The students whom staff may mark in an assignment, by id. There are none until a student has submitted. */
    public List<WorkToMark> students(Member.Staff reader, String labId) {
        CourseView view = views.get();
        return visible(view, reader, labId, view.term().marks(labId).stream()).toList();
    }

    /** One of the {@link #students}. */
    public Optional<WorkToMark> student(Member.Staff reader, String labId, String studentId) {
        CourseView view = views.get();
        return visible(view, reader, labId, view.grades().calculated(labId, studentId).stream())
                .findFirst();
    }

    private Stream<WorkToMark> visible(CourseView view, Member.Staff reader, String labId, Stream<Mark> marks) {
        if (!mayMark(reader, labId)) {
            return Stream.empty();
        }
        Reviews reviews = view.reviewsNow(store);
        return marks.filter(mark ->
                        view.members().mayMark(reader, labId, mark.student().id()))
                .map(mark -> new WorkToMark(view, store, reviews, reader, mark));
    }

    /** The same work with the marks that the database has now. */
    public WorkToMark reread(WorkToMark work) {
        return new WorkToMark(work.view, store, work.view.reviewsNow(store), work.reader, work.mark());
    }

    /** Notes that the reader is marking this work, and returns the name of a colleague who also is. */
    public Optional<String> reserve(WorkToMark work) {
        return reservations.hold(work.reader, work.unit()).map(Member::name);
    }

    /**
     * Reserves the next student who needs marking, and whom no colleague has reserved.
     *
     * @param afterId the student whom the reader is leaving, who is not chosen again; empty text to start with the first
     */
    public Optional<WorkToMark> next(Member.Staff reader, String labId, String afterId) {
        List<WorkToMark> all = new ArrayList<>(students(reader, labId));
        int current = all.stream().map(one -> one.person.id()).toList().indexOf(afterId);
        Collections.rotate(all, -(current + 1));
        synchronized (reservations) {
            reservations.release(reader);
            Optional<WorkToMark> next = all.stream()
                    .filter(one ->
                            current < 0 || !one.unit().equals(all.getLast().unit()))
                    .filter(one -> one.state() == State.UNMARKED || one.state() == State.CHANGED)
                    .filter(one -> reservations.holder(one.unit(), reader).isEmpty())
                    .findFirst();
            next.ifPresent(one -> reservations.hold(reader, one.unit()));
            return next;
        }
    }

    /** The comments on the reader's students in an assignment, the most frequent first. */
    public List<String> reusableComments(Member.Staff reader, String labId) {
        Map<String, Long> counts = students(reader, labId).stream()
                .flatMap(one -> one.sheet().comments().stream())
                .collect(Collectors.groupingBy(LineComment::text, TreeMap::new, Collectors.counting()));
        return counts.keySet().stream()
                .sorted(Comparator.comparingLong(text -> -counts.get(text)))
                .limit(MAX_REUSABLE)
                .toList();
    }

    /**
     * Stores points for an item.
     *
     * @param read the work that the marker's page shows, which may no longer count
     * @param typed a number with at most two decimal places; blank to remove the points
     * @param seen the number of the action that the page shows in the slot; 0 if none
     */
    public Slot savePoints(WorkToMark work, MarkedWork read, String itemName, String typed, long seen) {
        RubricItem item = RubricItem.find(
                        work.items().stream().map(WorkToMark.Item::declared).toList(), itemName)
                .orElseThrow(() -> new Refusal(Topic.POINTS, "the rubric has no item \"%s\"".formatted(itemName)));
        Optional<Integer> points = typed.isBlank() ? Optional.empty() : Optional.of(points(item, typed.strip()));
        return save(work, new Decision.ItemPoints(labId(work), account(work, read), read, item.name(), points), seen);
    }

    private static int points(RubricItem item, String typed) {
        if (item.kind() == RubricItem.Kind.LISTED) {
            throw new Refusal(
                    Topic.POINTS, "%s is no longer declared, so its points can only be removed".formatted(item.name()));
        }
        // With its sign, a deduction stays one if its declaration is removed.
        return item.effect(TypedText.points(typed, item.min(), item.max(), item::allows));
    }

    /** Like {@link #savePoints}, for the comment with an id that the page has chosen. A blank text deletes it. */
    public Slot saveComment(WorkToMark work, MarkedWork read, String id, LineComment typed, long seen) {
        String account = account(work, read);
        boolean isPlaced = typed.path().isEmpty()
                || work.sourcesOf(read).stream()
                        .anyMatch(file -> file.path().equals(typed.path())
                                && typed.line()
                                        <= Math.max(1, file.text().lines().count()));
        if (!isPlaced || !COMMENT_ID.matcher(id).matches()) {
            throw new Refusal(Topic.SUBMISSION, "the work has no such line");
        }
        LineComment content = new LineComment(typed.path(), typed.line(), TypedText.stored(typed.text()));
        return save(work, new Decision.Comment(labId(work), account, read, id, content), seen);
    }

    private Slot save(WorkToMark work, Decision.Marking marking, long seen) {
        Slot slot;
        synchronized (this) {
            MarkSheet sheet = reread(work).sheetFor(marking.work());
            Optional<Entry> present = Optional.ofNullable(sheet.slots().get(marking.slot()));
            boolean hasValue = present.map(one -> MarkSheet.marking(one).value())
                    .orElse("")
                    .equals(marking.value());
            if (hasValue && (marking.isCleared() || sheet.isCurrent(present.orElseThrow()))) {
                return new Slot(present, false);
            } else if (!hasValue && present.map(Entry::number).orElse(0L) != seen) {
                return new Slot(present, true);
            }
            slot = new Slot(Optional.of(record(work, List.of(marking))), false);
        }
        changed(work);
        return slot;
    }

    /**
     * Records the unconfirmed marks for the work that counts.
     *
     * @param seen the {@link #confirmation} of the page on which the marker has read the difference
     */
    public void confirm(WorkToMark work, String seen) {
        synchronized (this) {
            WorkToMark now = reread(work);
            MarkSheet sheet = now.sheet();
            if (sheet.unconfirmed().isEmpty()) {
                return;
            } else if (!List.of(seen.split(",", -1))
                    .containsAll(List.of(confirmation(sheet).split(",", -1)))) {
                throw new Refusal(
                        Topic.SUBMISSION,
                        "the work or the marks have changed again; reload the page, and look at them");
            }
            String account = account(now, sheet.work());
            Stream<Decision.Marking> points = sheet.unconfirmed().stream()
                    .flatMap(entry -> entry.decision() instanceof Decision.ItemPoints one
                            ? Stream.of(new Decision.ItemPoints(
                                    labId(now), account, sheet.work(), one.item(), one.points()))
                            : Stream.empty());
            Stream<Decision.Marking> comments = now.comments().stream()
                    .filter(one -> !sheet.isCurrent(one.entry()))
                    .map(one -> new Decision.Comment(labId(now), account, sheet.work(), one.id(), one.content()));
            record(now, Stream.concat(points, comments).toList());
        }
        changed(work);
    }

    /** Names the work that counts, and the marks that a confirmation would record for it. */
    public static String confirmation(MarkSheet sheet) {
        return sheet.work().text()
                + sheet.unconfirmed().stream().map(one -> "," + one.number()).collect(Collectors.joining());
    }

    /** Undoes one of the {@linkplain WorkToMark#history actions on a student's marks}, unless it is undone. */
    public void undo(WorkToMark work, long number) {
        synchronized (this) {
            ShownAction action = reread(work).history().stream()
                    .filter(one -> one.entry().number() == number)
                    .findFirst()
                    .orElseThrow(() -> new Refusal(Topic.HISTORY, "this student's marks have no action " + number));
            if (action.isInForce()) {
                append(work.reader, List.of(Entry.of(new Decision.Undo(number), "")));
            }
        }
        changed(work);
    }

    /** Returns the first of the new entries. */
    private Entry record(WorkToMark work, List<Decision.Marking> markings) {
        List<Entry> entries = markings.stream()
                .map(one -> new Entry(0, clock.instant(), one instanceof Decision.Comment ? one.value() : "", one))
                .toList();
        Entry first = entries.getFirst();
        return new Entry(append(work.reader, entries), first.time(), first.reason(), first.decision());
    }

    private long append(Member.Staff author, List<Entry> entries) {
        return Author.runAs(author.id(), () -> store.history().addDurably(entries));
    }

    /** Students see published marks, so those must not wait for the next view. */
    private void changed(WorkToMark work) {
        reservations.hold(work.reader, work.unit());
        if (work.isPublished()) {
            refresh.run();
        }
    }

    private static String labId(WorkToMark work) {
        return work.mark().labId();
    }

    /** The account under which marks for some of a student's work are stored. It also checks that the work is theirs. */
    private static String account(WorkToMark work, MarkedWork read) {
        if (read.sources().isEmpty()) {
            return work.person.key();
        }
        List<Attempt> all = work.view.ledger().submissions(labId(work)).getOrDefault(work.person.id(), List.of());
        return Stream.concat(work.mark().attempt().stream(), all.stream())
                .filter(one -> List.of(one.graded().digest(), one.digest()).contains(read.sources()))
                .map(one -> one.stored().account())
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Topic.SUBMISSION, "this is no longer the student's work; copy your text, and reload the page"));
    }
}
