package dev.assay.grader.course;

import dev.assay.grader.Grader;
import dev.assay.grader.Parallel;
import dev.assay.grader.course.ClassGrading.Result;
import dev.assay.grader.course.ClassGrading.Status;
import dev.assay.grader.course.ClassGrading.Watcher;
import dev.assay.grader.lab.Lab;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Grades again what was handed in, from the sources in the store, where the lab, the grader or Java is another one than
 * when it was graded.
 */
public final class Regrading {
    private final Lab lab;
    private final ClassStore store;
    private final SubmissionGrading grading;

    /**
     * @param lab as the course has it, with its key and its overrides
     * @param store has the old grades, and gets the new ones
     */
    public Regrading(Lab lab, Grader grader, ClassStore store) {
        this.lab = lab;
        this.store = store;
        this.grading = new SubmissionGrading(lab, grader, store);
    }

    /**
     * What a newer lab or grader has made of a grade.
     *
     * @param before the grade that counted until now
     * @param after the one that counts from now on
     * @param cause what is not as it was: the lab, the grader, or Java
     */
    public record Change(
            Student student, Optional<Instant> submittedAt, StoredScore before, StoredScore after, String cause) {
        /** Whether it is another grade for the student: other points, or a test that has come out otherwise. */
        boolean isAnother() {
            return before.isGraded() != after.isGraded()
                    || before.score() != after.score()
                    || after.tests().stream().anyMatch(test -> before.test(test.id())
                            .filter(old -> !old.status().equals(test.status()))
                            .isPresent());
        }
    }

    /**
     * Grades what is outdated. The new grades count when all are there, so a run after an interrupted one returns the
     * whole list.
     *
     * @param threads how many submissions at the same time, at least 1
     * @return the grades that are not as they were
     * @throws StoreException if the store fails
     */
    public List<Change> run(int threads, Watcher watcher) {
        List<OldGrade> outdated = outdated();
        gradeAnew(outdated, threads, watcher);
        return outdated.stream()
                .flatMap(old -> replace(old).stream())
                .filter(Change::isAnother)
                .toList();
    }

    private record OldGrade(Student student, String account, ClassStore.Filed filed) {}

    private List<OldGrade> outdated() {
        List<OldGrade> outdated = new ArrayList<>();
        Ledger ledger = store.ledger();
        // Withdrawn submissions and those of dropped students are included, since they can be restored.
        ledger.submissions(lab.manifest().id()).forEach((id, submissions) -> {
            for (Submission one : submissions) {
                if (one.wasRead() && (!one.key().identity().differenceTo(grading.identity()).isEmpty()
                        || store.reusableScore(one.key()).isEmpty())) {
                    outdated.add(new OldGrade(
                            ledger.classList().withId(id).orElseThrow().student(),
                            one.account(),
                            new ClassStore.Filed(one.key(), one.submittedAt(), ledger.scoreJson(one))));
                }
            }
        });
        return outdated;
    }

    private void gradeAnew(List<OldGrade> outdated, int threads, Watcher watcher) {
        GradingQueue.Kind kind = GradingQueue.Kind.of(lab.manifest().id(), grading.identity());
        ProgressCount count = new ProgressCount(watcher);
        Parallel.map(outdated, threads, old -> {
            Handin handin = new Handin(old.student(), "", old.filed().submittedAt());
            return count.tell(Result.orTrouble(handin, () -> {
                grading.gradeStored(new GradingQueue.Job(kind, old.filed().key().submission()));
                return new Result(handin, Status.GRADED, "");
            }));
        });
    }

    /** From now on the new grade counts; nothing happens if there is none. */
    private Optional<Change> replace(OldGrade old) {
        GradeKey key = new GradeKey(old.filed().key().submission(), grading.identity());
        return store.score(key).map(json -> {
            store.recount(lab.manifest().id(), old.account(), key, json);
            return new Change(
                    old.student(),
                    old.filed().submittedAt(),
                    StoredScore.read(old.filed().scoreJson()),
                    StoredScore.read(json),
                    old.filed().key().identity().differenceTo(grading.identity()).replaceFirst("^$", "the CPU time limit"));
        });
    }
}
