package dev.assay.grader.course;

import java.util.List;

/**
 * What was handed in and has no grade yet: whoever is interrupted leaves it behind. In the store it stands among the
 * hand-ins as one that was not read, and without a grade, so the grade takes its place as it does for all that could not
 * be read before.
 */
final class WaitingHandins {
    static final String WAITING = ClassStore.UNREAD + "waiting";

    private static final String REMOVE = "delete from handin where lab = ? and student = ? and submission = ?";

    private final StoreDatabase database;

    WaitingHandins(StoreDatabase database) {
        this.database = database;
    }

    /** Notes what is going to be graded, in place of what these students were waiting for before. */
    void add(String labId, List<Handin> handins) {
        database.transaction(List.of(
                new StoreDatabase.Batch(
                        REMOVE,
                        handins.stream()
                                .map(handin -> List.<Object>of(labId, handin.student().id(), WAITING))
                                .toList()),
                new StoreDatabase.Batch(
                        """
                        insert into handin (lab, student, submission, submitted_at, lab_digest, grader, jdk, score_digest)
                        select ?, ?, ?, ?, '', '', '', ''
                        where not exists (select 1 from handin where lab = ? and student = ? and submitted_at = ?)
                        on conflict do nothing""",
                        handins.stream()
                                .map(handin -> {
                                    String student = handin.student().id();
                                    long time = StoreDatabase.millis(handin.submittedAt());
                                    return List.<Object>of(labId, student, WAITING, time, labId, student, time);
                                })
                                .toList())));
    }

    /** Notes that there is nothing of a student that could be graded. */
    void remove(String labId, String studentId) {
        database.update(REMOVE, labId, studentId, WAITING);
    }

    /** Removes what the students of a run are waiting for. */
    void removeRun(long run) {
        database.update(
                """
                delete from handin where submission = ? and lab = (select lab from run where id = ?)
                    and student in (select account from fact where run = ? union select account from delivery where run = ?)""",
                WAITING, run, run, run);
    }
}
