package dev.assay.grader.course.update;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Share;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.History;
import dev.assay.grader.course.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A grade database in terms of people. It connects the store with the calculation, and is what commands open. */
public final class Gradebook implements AutoCloseable {
    private final ClassStore store;
    private final TemporaryFolder temporary;
    private Ledger ledger;
    private long changesOfLedger = -1;
    private final Map<List<Set<String>>, Term> terms = new HashMap<>();

    /** Closing the gradebook closes the store. */
    public Gradebook(ClassStore store) {
        this(store, new TemporaryFolder());
    }

    private Gradebook(ClassStore store, TemporaryFolder temporary) {
        this.store = store;
        this.temporary = temporary;
    }

    /** Records each changed grade among these that is not withheld, so that a later fall is noticed. */
    public void recordReleases(Term term, Predicate<Mark> isReleased) {
        List<Release.Row> rows = term.releases(isReleased);
        if (!rows.isEmpty()) {
            store.releases().write(rows);
        }
    }

    /** Opens a {@linkplain Conversion#copy copy} of a grade database, which is deleted when it is closed. */
    public static Gradebook copyOf(String place) throws IOException {
        TemporaryFolder temporary = new TemporaryFolder();
        Path copy = temporary.folder().resolve("class.db");
        Conversion.copy(place, copy);
        return new Gradebook(ClassStore.open(copy.toString()), temporary);
    }

    /** The records, by account. */
    public ClassStore store() {
        return store;
    }

    /** The decisions and recorded settings. */
    public History history() {
        return store.history();
    }

    /**
     * Who has which attempts. It is cached until any process changes the database, which takes one query to find out.
     * Call it before a loop and not inside: beside a busy server, every call may load a new one.
     */
    public synchronized Ledger ledger() {
        long changes = store.changes();
        if (changes != changesOfLedger) {
            ledger = new Ledger(store.snapshot());
            changesOfLedger = changes;
            terms.clear();
        }
        return ledger;
    }

    /** A new ledger, for a process that stays running while deadlines pass. It is not cached. */
    public Ledger ledgerAt(Instant now) {
        return new Ledger(store.snapshot().at(now));
    }

    /** The {@linkplain Term#of(Ledger, Collection, Set) term} of the {@link #ledger}, which is cached with it. */
    public synchronized Term term(Collection<String> installedLabs, Set<String> students) {
        Ledger current = ledger();
        return terms.computeIfAbsent(
                List.of(Set.copyOf(installedLabs), students), _ -> Term.of(current, installedLabs, students));
    }

    /**
     * Records that these grades are being released, so that no later change counts as a first grade. Call it
     * before any grade leaves the program.
     *
     * @throws StoreException if there is something to record, and the database cannot be written
     */
    public void noteReleased(Term term, Predicate<Mark> isReleased) {
        Map<ReportedGrade.Key, ReportedGrade> shown = GradeChanges.of(term);
        term.marks().stream()
                .filter(isReleased.negate())
                .forEach(mark -> shown.remove(
                        new ReportedGrade.Key(mark.labId(), mark.student().id())));
        Map<ReportedGrade.Key, ReportedGrade> reported = store.reportedGrades().read();
        Map<ReportedGrade.Key, ReportedGrade> released = GradeChanges.withReleases(reported, shown);
        try {
            if (!released.equals(reported)) {
                store.reportedGrades().write(released);
            }
            recordReleases(term, isReleased);
        } catch (StoreException readOnly) {
            throw new StoreException(
                    "nothing was written, because the release of these grades could not be recorded, and a later fall"
                            + " would go unnoticed: " + readOnly.getMessage(),
                    readOnly);
        }
    }

    /** Tests whether a class list now has an account with exactly a key. */
    public Predicate<String> listedAccounts() {
        ClassList people = ledger().classList();
        return accountKey -> people.owner(accountKey).stream()
                .flatMap(person -> person.accounts().stream())
                .anyMatch(account -> account.isListed() && account.key().equals(accountKey));
    }

    /**
     * Corrects the points of an attempt, in place of any earlier correction of the same test or of the sum.
     *
     * @param testId empty for the sum
     * @param points hundredths of a point; empty if the computed points count again
     * @param share the share that the points were rounded from, if any
     * @return its number in the history
     */
    public long correct(
            String labId,
            Attempt attempt,
            Optional<String> testId,
            Optional<Integer> points,
            Optional<Share> share,
            String reason) {
        return history()
                .add(
                        new Decision.Correct(
                                reference(labId, attempt, attempt.digest()),
                                testId,
                                points,
                                Correction.computedIn(attempt.score(), testId),
                                Correction.testMaxIn(attempt.score(), testId),
                                share,
                                false),
                        reason);
    }

    /**
     * Sets a floor under the score of an attempt's graded sources, until the total is corrected.
     *
     * @param points hundredths of a point, before penalties
     * @return its number in the history
     */
    public long keep(String labId, Attempt attempt, int points, String reason) {
        Decision floor = new Decision.Correct(
                reference(labId, attempt, attempt.graded().digest()),
                Optional.empty(),
                Optional.of(points),
                Optional.of(attempt.score().score()),
                Optional.empty(),
                Optional.empty(),
                true);
        return history().add(floor, reason);
    }

    private Decision.SubmissionRef reference(String labId, Attempt attempt, String digest) {
        ClassList people = ledger().classList();
        Person person = people.withId(attempt.student().id()).orElseThrow();
        // The account that has the submission keeps the correction if a merge is undone.
        String account = ledger().counted(labId, person.id()).stream()
                .filter(one -> one.digest().equals(attempt.digest()))
                .map(one -> one.stored().account())
                .filter(key -> people.owner(key).equals(Optional.of(person)))
                .findFirst()
                .orElse(person.key());
        return new Decision.SubmissionRef(labId, account, digest, Optional.empty());
    }

    /**
     * Deletes a person's accounts, submissions, grades and history. This cannot be undone.
     *
     * @param reason stays in the history, without the student's name
     * @return what could not be removed from the database, a sentence each
     */
    public List<String> erase(Person person, String reason) {
        return new StudentErasure(store, ledger(), person).erase(reason);
    }

    /** Records which students have similar submissions. It is stored by account, because a student's id can change. */
    public void note(String labId, Similarity similarity) {
        ClassList people = ledger().classList();
        store.note(
                labId,
                similarity.map(
                        id -> Optional.of(people.withId(id).map(Person::key).orElse(id))));
    }

    /** Which students have similar submissions; empty if nobody has compared them. */
    public Optional<Similarity> similarity(String labId) {
        ClassList people = ledger().classList();
        return store.similarity(labId)
                .map(stored -> stored.map(
                        key -> Optional.of(people.owner(key).map(Person::id).orElse(key))));
    }

    @Override
    public void close() {
        try (temporary) {
            store.close();
        }
    }
}
