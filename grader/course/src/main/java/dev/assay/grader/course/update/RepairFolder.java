package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.write.feedback.FolderNames;
import dev.assay.grader.intake.IgnoredNames;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Wording;
import dev.assay.grader.io.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The folder {@code repairs/LAB}: records the edits of its copies as repairs, and adds copies for staff to edit. */
public final class RepairFolder {
    /** The setting with the checksums of the copies that the last update has read. */
    private static final String READ_COPIES = "read repair copies";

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

    /** Records each repair that is new or has changed, and returns whether every copy could be read. */
    public boolean read(boolean isDryRun) throws IOException {
        Ledger ledger = book.ledger();
        List<Entry> history = book.history().entries();
        List<String> errors = new ArrayList<>();
        Set<String> checksums = new TreeSet<>();
        for (Path folder : folders(ledger)) {
            String account = "";
            try {
                RepairCopy copy = RepairCopy.at(folder);
                account = copy.origin().account();
                String checksum = copy.checksum();
                for (RepairCopy other : copies) {
                    if (other.origin().work().equals(copy.origin().work())
                            && other.origin().account().equals(copy.origin().account())) {
                        throw new UnusableDataException(
                                "it repairs the same attempt as %s; keep one of them".formatted(name(other.folder())));
                    }
                }
                copies.add(copy);
                if (ledger.submissions(labId).values().stream()
                        .flatMap(List::stream)
                        .anyMatch(attempt -> isOf(copy, attempt, ledger))) {
                    record(copy, history, isDryRun);
                } else if (copy.isEdited()) {
                    say.accept(name(folder) + " has no effect, because its attempt was replaced, withdrawn or erased");
                }
                checksums.add(checksum);
            } catch (UnusableDataException | IOException unusable) {
                errors.add(error(account, folder, unusable.getMessage()));
            }
        }
        store(Setting.UNREAD_REPAIRS, String.join("\n", errors));
        store(READ_COPIES, String.join(" ", checksums));
        return errors.isEmpty();
    }

    /** Records a problem for each copy that has been edited since {@link #read} last succeeded with it. */
    void check() throws IOException {
        List<String> read = Setting.words(book.history().setting(labId, READ_COPIES));
        List<String> errors = new ArrayList<>();
        for (Path folder : folders(book.ledger())) {
            try {
                RepairCopy copy = RepairCopy.at(folder);
                if (copy.isEdited() && !read.contains(copy.checksum())) {
                    errors.add(error(copy.origin().account(), folder, "no update has applied its latest edit"));
                }
            } catch (UnusableDataException | IOException unusable) {
                errors.add(error("", folder, unusable.getMessage()));
            }
        }
        store(Setting.UNREAD_REPAIRS, String.join("\n", errors));
    }

    private String error(String account, Path folder, String message) {
        return account + "\t" + Wording.oneLine(name(folder) + ": " + message);
    }

    private void store(String setting, String value) {
        if (!book.history().setting(labId, setting).orElse("").equals(value)) {
            book.history().record(labId, setting, value);
        }
    }

    /** The history includes undone repairs, so that a copy does not bring one back until it is edited again. */
    private void record(RepairCopy copy, List<Entry> history, boolean isDryRun)
            throws IOException, UnusableDataException {
        Decision.Repair now = copy.read(labId, course.labs().get(labId).maxPoints(), book.store(), intake);
        Decision.Repair last = Decision.Repair.none(labId, now.account(), now.work());
        for (Entry entry : history) {
            if (entry.decision() instanceof Decision.Repair one
                    && one.labId().equals(labId)
                    && one.account().equals(now.account())
                    && one.work().equals(now.work())) {
                last = one;
            }
        }
        if (!now.digest().equals(last.digest())
                || now.deduction() != last.deduction()
                || !now.reason().equals(last.reason())) {
            long number = book.history().add(now, now.reason());
            say.accept("%s: %s%s"
                    .formatted(
                            name(copy.folder()),
                            now.isNone() ? "the code is the student's own again" : "the repaired code counts",
                            isDryRun ? "" : " (`assay class undo %d` reverts this)".formatted(number)));
        } else if (now.isNone() && copy.isEdited()) {
            say.accept(name(copy.folder())
                    + " has no effect, and neither has its deduction, because its graded sources are unchanged;"
                    + " edit or replace those in code/src/main/java");
        } else if (!now.isNone()
                && Entry.inForce(history).stream().map(Entry::decision).noneMatch(last::equals)) {
            say.accept(name(copy.folder()) + " was undone, and has no effect until you edit it again");
        }
    }

    /**
     * Provides copies of the untested attempts, and of those that count for some further students.
     *
     * @return whether each of these students has an attempt
     */
    public boolean offer(Term term, List<String> students, Consumer<String> print) throws IOException {
        Map<Attempt, List<String>> wanted = new LinkedHashMap<>();
        term.untested(labId).forEach(one -> wanted.put(one.attempt(), one.reasons()));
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
        Set<String> names = write(wanted);
        if (!names.isEmpty()) {
            print.accept("To repair an attempt, edit its copy and run `assay class update`: "
                    + (names.size() == 1 || !students.isEmpty()
                            ? String.join(", ", names)
                            : "repairs/" + labId + " has " + names.size()));
        }
        return areKnown;
    }

    /**
     * Makes sure that each of these attempts has a copy. An unedited copy of an earlier attempt makes way for it.
     *
     * @param wanted the reasons to show to staff, by attempt
     * @return the names of their folders
     */
    private Set<String> write(Map<Attempt, List<String>> wanted) throws IOException {
        Ledger ledger = book.ledger();
        Set<String> names = new TreeSet<>();
        for (Map.Entry<Attempt, List<String>> one : wanted.entrySet()) {
            Attempt attempt = one.getKey();
            if (copies.stream().noneMatch(copy -> isOf(copy, attempt, ledger))) {
                String student = new FolderNames().of(attempt.student().id());
                Path folder = top().resolve(labId).resolve(student);
                for (RepairCopy old : List.copyOf(copies)) {
                    if (old.folder().equals(folder)
                            && !old.isEdited()
                            && wanted.keySet().stream().noneMatch(other -> isOf(old, other, ledger))) {
                        Folders.delete(folder);
                        copies.remove(old);
                    }
                }
                for (int i = 2; Files.exists(folder); i++) {
                    folder = folder.resolveSibling(student + "~" + i);
                }
                try {
                    copies.add(RepairCopy.write(folder, attempt, one.getValue(), book.store(), intake));
                } catch (IOException | InvalidPathException failure) {
                    say.accept("%s could not be written (%s); the next update tries again"
                            .formatted(name(folder), failure));
                }
            }
            copies.stream().filter(copy -> isOf(copy, attempt, ledger)).forEach(copy -> names.add(name(copy.folder())));
        }
        return names;
    }

    private boolean isOf(RepairCopy copy, Attempt attempt, Ledger ledger) {
        return copy.origin().work().equals(attempt.work())
                && ledger.recipients(labId, copy.origin().account()).stream()
                        .anyMatch(person -> person.id().equals(attempt.student().id()));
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
