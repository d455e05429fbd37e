package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.RepairHistory;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.UntestedWork;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.update.RepairCopy.LastRead;
import dev.assay.grader.course.write.feedback.FolderNames;
import dev.assay.grader.input.intake.IgnoredNames;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folder {@code repairs/LAB}: records the edits of its copies as repairs, and adds copies for staff to edit. */
public final class RepairFolder {
    /** The setting with the checksums of the copies that the last update of version 0.7.0 read. */
    private static final String READ_COPIES = "read repair copies";

    /** The setting with the number of the last action that version 0.7.0 can have recorded for a copy. */
    private static final String LAST_UNTRACKED = "last untracked repair";

    private final CourseFile course;
    private final String labId;
    private final Gradebook book;
    private final Intake intake;
    private final Consumer<String> say;
    private final List<RepairCopy> copies = new ArrayList<>();

    /** {@code say} receives what has become of each edited copy. */
    public RepairFolder(CourseFile course, String labId, Gradebook book, Intake intake, Consumer<String> say) {
        this.course = course;
        this.labId = labId;
        this.book = book;
        this.intake = intake;
        this.say = say;
    }

    /** Records the edits since each copy was last read, and returns whether every copy could be read. */
    public boolean read(boolean isDryRun) throws IOException {
        if (book.history().setting(labId, LAST_UNTRACKED).isEmpty()) {
            store(LAST_UNTRACKED, Long.toString(lastAction()));
        }
        return forEachCopy(copy -> {
            copies.add(copy);
            Optional<RepairHistory> history = history(copy);
            if (history.isPresent()) {
                read(copy, history.get(), isDryRun);
                copies.set(copies.size() - 1, RepairCopy.at(copy.folder()));
            } else if (copy.isEdited()) {
                say.accept(
                        name(copy.folder()) + " has no effect, because its attempt was replaced, withdrawn or erased");
            }
        });
    }

    private void read(RepairCopy copy, RepairHistory history, boolean isDryRun)
            throws IOException, UnusableDataException {
        String checksum = copy.checksum();
        LastRead state = copy.lastRead().isPresent() ? copy.lastRead().get() : inferLastRead(copy, history);
        boolean isChanged = !state.covers(checksum, history);
        if (isChanged) {
            RepairEdit edit = new RepairEdit(stated(copy), state.base(history), history);
            if (edit.isChange() && !edit.isRedundant()) {
                Entry action = Entry.of(edit.stated(), edit.stated().reason());
                // The copy comes first. If the update stops in between, the next one misses the action and adds it.
                if (!isDryRun) {
                    copy.remember(LastRead.of(checksum, Stream.concat(Stream.of(action), edit.base().stream())));
                }
                say.accept(name(copy.folder()) + ": " + record(edit, action, isDryRun));
                return;
            }
            state = LastRead.of(checksum, (edit.isChange() ? history.current() : edit.base()).stream());
        }
        if (!isDryRun && !copy.lastRead().equals(Optional.of(state))) {
            copy.remember(state);
        }
        // A copy with the student's own code needs no reminder once a colleague has made the repair.
        boolean isObsolete = state.base(history).isEmpty() && history.current().isPresent();
        if (copy.isEdited() && (isChanged || !isObsolete)) {
            explain(copy, state.base(history), history);
        }
    }

    /** Records a problem for each copy that has been edited since an update last read it. */
    void check() throws IOException {
        forEachCopy(copy -> {
            String checksum = copy.checksum();
            boolean isUnread = history(copy)
                    .filter(history -> !copy.lastRead()
                            .map(state -> state.covers(checksum, history))
                            .orElseGet(() -> wasReadUntracked(copy, checksum)))
                    .isPresent();
            if (isUnread) {
                throw new UnusableDataException("no update has applied its latest edit");
            }
        });
    }

    private interface Visit {
        void accept(RepairCopy copy) throws IOException, UnusableDataException;
    }

    /** Records each failure as a problem, and returns whether there was none. */
    private boolean forEachCopy(Visit visit) throws IOException {
        List<String> errors = new ArrayList<>();
        for (Path folder : folders(book.ledger())) {
            String account = "";
            try {
                RepairCopy copy = RepairCopy.at(folder);
                account = copy.origin().account();
                visit.accept(copy);
            } catch (UnusableDataException | IOException unusable) {
                errors.add(error(account, folder, unusable.getMessage()));
            }
        }
        store(Setting.UNREAD_REPAIRS, String.join("\n", errors));
        return errors.isEmpty();
    }

    private String error(String account, Path folder, String message) {
        return account + "\t" + Wording.oneLine(name(folder) + ": " + message);
    }

    private void store(String setting, String value) {
        if (!book.history().setting(labId, setting).orElse("").equals(value)) {
            book.history().record(labId, setting, value);
        }
    }

    /** Stores an edit, and returns what has become of it. A conflicting edit is stored as undone. */
    private String record(RepairEdit edit, Entry action, boolean isDryRun) {
        RepairHistory history = edit.history();
        if (edit.isConflict()) {
            long number = book.history().addUndone(action, RepairHistory.SET_ASIDE);
            return "this edit conflicts with %s, which came from another copy; it is kept as action %d, but does not count"
                    .formatted(history.current().orElseThrow().label(), number);
        }
        long number = book.history().addAll(List.of(action));
        String replaced = Stream.concat(history.current().stream(), history.conflicts().stream())
                .map(Entry::label)
                .collect(Collectors.joining(" and "));
        return (edit.stated().isNone() ? "the code is the student's own again" : "the repaired code counts")
                + (replaced.isEmpty() ? "" : ", in place of " + replaced)
                + (isDryRun ? "" : " (`assay class undo %d` reverts this)".formatted(number));
    }

    /** Says why an edited copy, which agrees with {@code action}, does not count. Says nothing if it does. */
    private void explain(RepairCopy copy, Optional<Entry> action, RepairHistory history) {
        Predicate<Entry> repairs = entry -> !((Decision.Repair) entry.decision()).isNone();
        String counting = history.current()
                .filter(repairs)
                .map(one -> "the repair in " + one.label())
                .orElse("the student's own code");
        if (action.filter(repairs).isEmpty()) {
            say.accept(
                    "%s has no effect, and neither has its deduction, because its graded sources in code/src/main/java are unchanged; %s counts"
                            .formatted(name(copy.folder()), counting));
        } else if (!action.equals(history.current()) && !history.conflicts().contains(action.get())) {
            boolean isReplaced = book.ledger().entries().contains(action.get());
            say.accept("%s: its last edit (%s) was %s, so %s counts"
                    .formatted(
                            name(copy.folder()), action.get().label(), isReplaced ? "replaced" : "undone", counting));
        }
    }

    /**
     * Version 0.7.0 kept no state in a copy. The copy is based on the action that it agrees with. If it has been edited
     * since, it is based on the last action of that version, whose updates always made the database follow the copy.
     */
    private LastRead inferLastRead(RepairCopy copy, RepairHistory history) throws IOException, UnusableDataException {
        String checksum = copy.checksum();
        Decision.Repair stated = stated(copy);
        long last = Long.parseLong(book.history().setting(labId, LAST_UNTRACKED).orElseThrow());
        List<Entry> actions = history.actions().reversed();
        Stream<Entry> bases = Stream.concat(
                actions.stream().filter(one -> RepairEdit.agrees(stated, Optional.of(one))),
                actions.stream().filter(one -> !stated.isNone() && one.number() <= last));
        return LastRead.of(
                wasReadUntracked(copy, checksum) ? checksum : copy.origin().checksum(), bases.limit(1));
    }

    private boolean wasReadUntracked(RepairCopy copy, String checksum) {
        return checksum.equals(copy.origin().checksum())
                || Setting.words(book.history().setting(labId, READ_COPIES)).contains(checksum);
    }

    private long lastAction() {
        return book.history().entries().stream().mapToLong(Entry::number).max().orElse(0);
    }

    private Decision.Repair stated(RepairCopy copy) throws IOException, UnusableDataException {
        return copy.read(labId, course.labs().get(labId).maxPoints(), book.store(), intake);
    }

    /** Empty if the copy's attempt is gone. */
    private Optional<RepairHistory> history(RepairCopy copy) {
        Ledger ledger = book.ledger();
        return ledger.recipients(labId, copy.origin().account()).stream()
                .flatMap(person -> ledger.submissions(labId).getOrDefault(person.id(), List.of()).stream())
                .filter(attempt -> isOf(copy, attempt, ledger))
                .findFirst()
                .map(attempt -> RepairHistory.of(ledger, labId, attempt));
    }

    /**
     * Provides copies of the untested attempts that students can no longer fix, and of those that count for some further
     * students.
     *
     * @return whether each of these students has an attempt
     */
    public boolean offer(Term term, List<String> students, Consumer<String> print) throws IOException {
        Map<Attempt, List<String>> wanted = new LinkedHashMap<>();
        Map<Attempt, List<Attempt>> earlier = new HashMap<>();
        for (UntestedWork work : term.doubts(labId).untested()) {
            work.overlay().ifPresent(overlay -> earlier.put(work.attempt(), overlay.earlier()));
            if (!term.isOpen(work.mark())) {
                wanted.put(work.attempt(), work.reasons());
            }
        }
        boolean areKnown = true;
        for (String student : students) {
            Optional<Attempt> attempt = book.ledger()
                    .classList()
                    .findOne(student, labId)
                    .flatMap(person -> term.marks(labId).stream()
                            .filter(mark -> mark.student().id().equals(person.id()))
                            .findFirst())
                    .flatMap(Mark::reportedAttempt);
            attempt.ifPresentOrElse(
                    one -> wanted.putIfAbsent(one, List.of()),
                    () -> say.accept(
                            "--repair: %s is not one student with an attempt in %s; use an id that `assay class status` lists"
                                    .formatted(student, labId)));
            areKnown &= attempt.isPresent();
        }
        List<RepairCopy> before = List.copyOf(copies);
        Set<String> names = write(wanted, earlier);
        if (!names.isEmpty() && (!copies.equals(before) || !students.isEmpty())) {
            print.accept("To repair an attempt, edit its copy and run `assay class update`: "
                    + (names.size() == 1 || !students.isEmpty()
                            ? String.join(", ", names)
                            : "repairs/" + labId + " has " + names.size() + " copies"));
        }
        return areKnown;
    }

    /**
     * Makes sure that each of these attempts has a copy with the repair that counts. An unedited copy of an earlier
     * attempt or repair makes way for it.
     *
     * @param wanted the reasons to show to staff, by attempt
     * @param earlier by attempt, the uploads before it that may have files which it lacks
     * @return the names of their folders
     */
    private Set<String> write(Map<Attempt, List<String>> wanted, Map<Attempt, List<Attempt>> earlier)
            throws IOException {
        Set<String> names = new TreeSet<>();
        for (Map.Entry<Attempt, List<String>> one : wanted.entrySet()) {
            Ledger ledger = book.ledger();
            Attempt attempt = one.getKey();
            if (copies.stream().noneMatch(copy -> shows(copy, attempt, ledger))) {
                String student = new FolderNames().of(attempt.student().id());
                Path folder = top().resolve(labId).resolve(student);
                for (RepairCopy old : List.copyOf(copies)) {
                    if (old.folder().equals(folder)
                            && !old.isEdited()
                            && wanted.keySet().stream().noneMatch(other -> shows(old, other, ledger))) {
                        old.delete();
                        copies.remove(old);
                    }
                }
                for (int i = 2; Files.exists(folder); i++) {
                    folder = folder.resolveSibling(student + "~" + i);
                }
                try {
                    copies.add(RepairCopy.write(
                            folder,
                            attempt,
                            earlier.getOrDefault(attempt, List.of()),
                            RepairHistory.of(ledger, labId, attempt),
                            one.getValue(),
                            new RepairCopy.Originals(book, course, labId),
                            intake));
                } catch (IOException | InvalidPathException failure) {
                    say.accept("%s could not be written (%s); the next update tries again"
                            .formatted(name(folder), failure));
                }
            }
            copies.stream()
                    .filter(copy -> shows(copy, attempt, ledger))
                    .forEach(copy -> names.add(name(copy.folder())));
        }
        return names;
    }

    /** Whether a copy is of an attempt, and is based on its repair if it has one. */
    private boolean shows(RepairCopy copy, Attempt attempt, Ledger ledger) {
        return isOf(copy, attempt, ledger)
                && attempt.repair().stream()
                        .allMatch(repair -> RepairEdit.agrees(
                                repair,
                                copy.lastRead()
                                        .flatMap(state -> state.base(RepairHistory.of(ledger, labId, attempt)))));
    }

    private boolean isOf(RepairCopy copy, Attempt attempt, Ledger ledger) {
        RepairCopy.Origin origin = copy.origin();
        return RepairHistory.concerns(ledger, Decision.Repair.none(labId, origin.account(), origin.work()), attempt);
    }

    /** Includes the copies under the assignment's former names. */
    private List<Path> folders(Ledger ledger) throws IOException {
        List<Path> found = new ArrayList<>();
        Map<String, String> current = new TreeMap<>(ledger.renames());
        course.labs().keySet().forEach(name -> current.put(name, name));
        for (String name : current.keySet()) {
            if (current.get(name).equals(labId) && Files.isDirectory(top().resolve(name))) {
                try (Stream<Path> inside = Files.list(top().resolve(name))) {
                    inside.filter(one -> Files.isDirectory(one)
                                    && !IgnoredNames.isFolder(one.getFileName().toString()))
                            .sorted()
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    private Path top() {
        return course.file().resolveSibling("repairs");
    }

    private String name(Path folder) {
        return "repairs/" + top().relativize(folder).toString().replace('\\', '/');
    }
}
