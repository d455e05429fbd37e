package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a grade database knows about the students' repositories on GitHub, and which results it has posted there. */
public final class Pushes {
    private final StoreDatabase database;

    Pushes(StoreDatabase database) {
        this.database = database;
    }

    /** A lab's repositories, including deleted ones. */
    public List<Push.Repository> repositories(String labId) {
        return database.query(
                "select id, account, read_version, failure from github_repository where lab = ? order by id",
                row -> new Push.Repository(row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
                labId);
    }

    /** A lab's pushes, oldest first. */
    public List<Push> all(String labId) {
        return database.query(
                """
                select repository, account, commit_id, pushed_at, sequence, submission, posted, is_recorded from github_push
                where lab = ? order by pushed_at, repository, sequence""",
                row -> new Push(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        Instant.ofEpochMilli(row.getLong(4)),
                        row.getInt(8) == 1,
                        row.getInt(5),
                        row.getString(6),
                        row.getString(7)),
                labId);
    }

    /** Stores repositories, their new pushes and the attempts among them in one transaction. */
    public void add(String labId, List<Push.Repository> repositories, List<Push> pushes, List<Submission> attempts) {
        List<StoreDatabase.Batch> own = new ArrayList<>();
        repositories.forEach(one ->
                own.add(StoreDatabase.Batch.of("""
                insert into github_repository values (?, ?, ?, ?, ?)
                on conflict (lab, id) do update
                set account = excluded.account, read_version = excluded.read_version, failure = excluded.failure""", labId, one.id(), one.account(), one.readVersion(), one.failure())));
        pushes.forEach(one -> own.add(StoreDatabase.Batch.of(
                "insert into github_push values (?, ?, ?, ?, ?, ?, ?, '', ?) on conflict do nothing",
                labId,
                one.repository(),
                one.account(),
                one.commit(),
                one.pushedAt().toEpochMilli(),
                one.sequence(),
                one.submission(),
                one.isRecorded() ? 1 : 0)));
        List<Fact> accounts = repositories.stream()
                .flatMap(one -> Fact.of(Student.of(one.account())).stream())
                .toList();
        Reading reading =
                new Reading(Source.of(labId, Source.Role.PUSHES, "GitHub", Optional.empty()), accounts, attempts);
        database.append("run", number -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>(own);
            batches.addAll(Readings.inserts(number, 0, reading));
            return batches;
        });
    }

    /** Records that a push's status and feedback are on GitHub. */
    public void recordPosted(String labId, Push push, String description) {
        database.update(
                "update github_push set posted = ? where lab = ? and repository = ? and commit_id = ? and pushed_at = ?",
                description,
                labId,
                push.repository(),
                push.commit(),
                push.pushedAt().toEpochMilli());
    }
}
