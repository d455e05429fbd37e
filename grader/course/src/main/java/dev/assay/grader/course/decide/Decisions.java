package dev.assay.grader.course.decide;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Recorded.Action;
import dev.assay.grader.course.decide.Recorded.Note;
import dev.assay.grader.course.decide.Selection.Selected;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.Author;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.Wording;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The decisions of one member of staff; {@link Corrections} has those about points. Each operation checks everything
 * before it records anything, and throws a {@link Refusal} if a check fails.
 *
 * @param installedLabs the ids of the built-in labs and of those in the course's packs
 * @param author whom the history names for these decisions
 */
public record Decisions(Gradebook book, List<String> installedLabs, String author) {
    private static final int MAX_REASON_CHARS = 250;

    /** The reason without surrounding space. It is refused if it is blank, or has more than 250 characters. */
    public static String checked(String reason) {
        if (reason.isBlank() || reason.length() > MAX_REASON_CHARS) {
            throw new Refusal(Topic.REASON, "the reason must have 1 to %d characters".formatted(MAX_REASON_CHARS));
        }
        return reason.strip();
    }

    /** The open problem with this id. It is refused if there is none, or if accepting cannot settle it. */
    public static Problem acceptable(String id, Term term) {
        Problem problem = term.problems().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Topic.PROBLEM, "no open problem has this id; an id changes when the problem's facts do"));
        if (!problem.type().isAcceptable()) {
            String cause = problem.type() == ProblemType.WITHHELD_BY_STAFF
                    ? "the course file withholds the grade"
                    : "something has not been read, graded or declared";
            throw new Refusal(Topic.PROBLEM, "this problem cannot be accepted, because " + cause);
        }
        return problem;
    }

    /** Releases the grades that these problems withhold, until their facts change. */
    public Recorded accept(List<String> ids, String reason) {
        if (reason.isBlank()) {
            throw new Refusal(Topic.REASON, "an acceptance needs a reason");
        }
        List<Problem> problems = ids.stream().map(id -> acceptable(id, term())).toList();
        return record(() -> problems.stream()
                .map(one -> add(one.acceptance(), reason, "problem %s is accepted".formatted(one.id())))
                .toList());
    }

    /** Accepts only one student's cases of a problem. */
    public Recorded acceptFor(String studentId, String id, String reason) {
        String why = checked(reason);
        Problem problem = acceptable(id, term())
                .about(studentId)
                .orElseThrow(() -> new Refusal(Topic.PROBLEM, "this problem does not name " + studentId));
        return record(problem.acceptance(), why, "problem %s is accepted for %s".formatted(id, studentId));
    }

    /** Shows students the marks and comments that markers have entered in the browser, and all that follow. */
    public Recorded publishMarks(String labId) {
        if (book.ledger().course().flatMap(course -> course.lab(labId)).isEmpty()) {
            throw new Refusal(Topic.LAB, "the course file has no assignment \"%s\"".formatted(labId));
        } else if (book.ledger().reviews().publication(labId).isPresent()) {
            String note = "the marks of %s are already published".formatted(labId);
            return record(List::of).with(List.of(new Note(Topic.LAB, note)));
        }
        Recorded recorded = record(new Decision.Publish(labId), "", "the marks of %s are published".formatted(labId));
        String released = "%s: %s released"
                .formatted(labId, Wording.count(recorded.effect().released().size(), "grade"));
        return recorded.with(Stream.concat(Stream.of(released), recorded.effect().term().progress(labId).stream())
                .map(line -> new Note(Topic.LAB, line))
                .toList());
    }

    /** Gives a submission another time. By default, that is the latest submission. */
    public Recorded retime(Selection selection, Instant time, String reason) {
        String why = checked(reason);
        Ledger ledger = book.ledger();
        List<Selected> selected = selection.select(ledger, false);
        if (selected.stream()
                .anyMatch(one -> ledger.fact(one.labId(), one.person(), Fact.Kind.LOCAL_CLOCK)
                        .isPresent())) {
            throw new Refusal(
                    Topic.COURSE_FILE,
                    "the submission times of %s have no time zone; first set timeZone in the course file, and update the grades"
                            .formatted(selection.labId()));
        }
        String effect = " now has the time "
                + time.atZone(ledger.course().flatMap(CourseFile::zone).orElse(ZoneOffset.UTC));
        return record(
                selection,
                () -> selected.stream()
                        .map(one -> add(new Decision.Retime(one.reference(), time), why, one.describe() + effect))
                        .toList());
    }

    /** Stops the latest submission that fits from counting, or every one that fits. */
    public Recorded withdraw(Selection selection, boolean isEvery, String reason) {
        String why = checked(reason);
        List<Selected> selected = selection.select(book.ledger(), isEvery);
        return record(
                selection,
                () -> selected.stream()
                        .map(one -> add(new Decision.Withdraw(one.reference()), why, one.describe() + " is withdrawn"))
                        .toList());
    }

    /**
     * Stops all that a run has read from counting.
     *
     * @param number the run's number in the history, or {@code last} for the last one that was not empty
     * @param labId if present, only this lab's runs are considered
     */
    public Recorded withdrawRun(String number, Optional<String> labId, String reason) {
        String why = checked(reason);
        Set<Long> withdrawn = Entry.withdrawnRuns(book.history().entries());
        Run run = book.store().readings().runs().reversed().stream()
                .filter(one ->
                        !withdrawn.contains(one.number()) && labId.stream().allMatch(one.labId()::equals))
                .filter(one -> number.equals(Long.toString(one.number())) || (number.equals("last") && canBeLast(one)))
                .findFirst()
                .orElseThrow(() ->
                        new Refusal(Topic.HISTORY, "run %s does not exist or is already withdrawn".formatted(number)));
        long before = counted(run.labId());
        return record(() -> {
            long action = book.history().add(new Decision.WithdrawRun(run.number()), why);
            String counts = "; %d submissions counted before, and %d from other runs count now"
                    .formatted(before, counted(run.labId()));
            return List.of(new Action(
                    action,
                    HistoryText.describe(run) + " is withdrawn" + (run.labId().isEmpty() ? "" : counts)));
        });
    }

    private long counted(String labId) {
        Ledger ledger = book.ledger();
        return ledger.people().stream()
                .mapToLong(one -> ledger.counted(labId, one.id()).size())
                .sum();
    }

    /** Reverts the action with this number. The history keeps both. */
    public Recorded undo(long number, String reason) {
        return undo(List.of(number), reason);
    }

    /** Reverts several actions together, such as those of one decision for a group. */
    public Recorded undo(List<Long> numbers, String reason) {
        List<Entry> inForce = Entry.inForce(book.history().entries());
        List<Entry> actions =
                numbers.stream().map(number -> undoable(number, inForce)).toList();
        return record(() -> {
            long first = book.history()
                    .addAll(numbers.stream()
                            .map(number -> Entry.of(new Decision.Undo(number), reason.strip()))
                            .toList());
            return IntStream.range(0, actions.size())
                    .mapToObj(i -> new Action(
                            first + i,
                            "undone: " + HistoryText.describe(actions.get(i).decision())))
                    .toList();
        });
    }

    private static Entry undoable(long number, List<Entry> inForce) {
        Entry entry = inForce.stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() ->
                        new Refusal(Topic.HISTORY, "action %d does not exist or was already undone".formatted(number)));
        return switch (entry.decision()) {
            case Decision.Erased _ ->
                throw new Refusal(
                        Topic.HISTORY, "erased data cannot be restored; grade the student's submissions again");
            case Decision.Disputed _ ->
                throw new Refusal(
                        Topic.HISTORY, "action %d only records a dispute, and has changed no grade".formatted(number));
            case Decision.Request _ ->
                throw new Refusal(
                        Topic.HISTORY, "action %d is a student's request; answer it instead".formatted(number));
            default -> entry;
        };
    }

    /** Excludes a student who has left the course. For one who is already dropped, it records no action. */
    public Recorded drop(String student, String reason) {
        String why = checked(reason);
        Person person = Lookup.person(book.ledger().classList(), student, "");
        String label = person.student().label();
        return book.ledger().isDropped(person.id())
                ? record(List::of).with(List.of(new Note(Topic.STUDENT, label + " is already dropped")))
                : record(new Decision.Drop(person.key()), why, label + " is dropped");
    }

    /** Joins two accounts. The student keeps the id {@code to}, and an unknown {@code from} becomes an alias. */
    public Recorded link(String from, String to, String reason) {
        ClassList people = book.ledger().classList();
        // A new platform account is accepted in either position.
        boolean isSwapped =
                people.find(to, "").isEmpty() && !Identifier.parse(to).value().equals(to);
        String alias = isSwapped ? to : from;
        String kept = isSwapped ? from : to;
        String target = Lookup.person(people, kept, "").accountNamed(kept);
        boolean isNew = people.find(alias, "").isEmpty();
        String key = isNew ? alias : Lookup.person(people, alias, "").accountNamed(alias);
        if (key.equals(target)) {
            throw new Refusal(Topic.STUDENT, "%s and %s already name the same account".formatted(from, to));
        }
        Recorded recorded = record(() -> {
            long number = book.history().add(new Decision.Link(key, target), reason.strip());
            String label =
                    book.ledger().classList().owner(key).orElseThrow().student().label();
            return List.of(new Action(number, "%s and %s now both refer to the student %s".formatted(from, to, label)));
        });
        Note note = new Note(Topic.STUDENT, alias + " is not in the grade database yet, so it becomes an alias");
        return isNew ? recorded.with(List.of(note)) : recorded;
    }

    /** Records that two accounts belong to different students. It has a note only if other links still join them. */
    public Recorded separate(String one, String other, String reason) {
        String why = checked(reason);
        Person person = Lookup.person(book.ledger().classList(), one, "");
        String first = person.accountNamed(one);
        String second = Lookup.person(book.ledger().classList(), other, "").accountNamed(other);
        if (first.equals(second)) {
            String accounts = person.accounts().stream()
                    .map(account -> Identifier.parse(account.key()).toString())
                    .collect(Collectors.joining(", "));
            throw new Refusal(
                    Topic.STUDENT, "name two different accounts; %s has: %s".formatted(person.id(), accounts));
        }
        String both = one + " and " + other;
        Recorded recorded = record(new Decision.Separate(first, second), why, both + " are different students");
        ClassList people = book.ledger().classList();
        Note note = new Note(Topic.HISTORY, both + " are still joined through other links; undo those");
        return people.owner(first).equals(people.owner(second)) ? recorded.with(List.of(note)) : recorded;
    }

    Term term(String... students) {
        return book.term(installedLabs, Set.of(students));
    }

    private Action add(Decision decision, String reason, String summary) {
        return new Action(book.history().add(decision, reason.strip()), summary);
    }

    private Recorded record(Decision decision, String reason, String summary) {
        return record(() -> List.of(add(decision, reason, summary)));
    }

    Recorded record(Supplier<List<Action>> actions) {
        return record(Set.of(), List.of(), actions);
    }

    /** A decision about some students' attempts needs only their grades. */
    Recorded record(Selection selection, Supplier<List<Action>> actions) {
        Set<String> ids =
                selection.people(book.ledger()).stream().map(Person::id).collect(Collectors.toSet());
        var named = new ReportedGrade.Key(
                selection.labId(), selection.person(book.ledger()).id());
        return record(ids, List.of(named), actions);
    }

    private Recorded record(Set<String> students, List<ReportedGrade.Key> named, Supplier<List<Action>> actions) {
        GradeEffect.Watch watch = new GradeEffect.Watch(book, installedLabs, students);
        List<Action> added = Author.runAs(author, actions::get);
        return new Recorded(added, List.of(), watch.effect(named));
    }

    /** The server files uploads at any time, so "last" must not mean one of those. */
    private static boolean canBeLast(Run run) {
        return !run.is(Source.Role.UPLOADS) && (run.submissions() > 0 || !run.isFinished());
    }
}
