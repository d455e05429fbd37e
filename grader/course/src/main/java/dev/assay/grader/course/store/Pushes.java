package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a grade database knows about the students' repositories on GitHub, and which results it has posted there. */
public final class Pushes {
    private final StoreDatabase database;

    Pushes(StoreDatabase database) {
        this.database = database;
    }

    /** A lab's repositories, including deleted ones. */
    public List<Push.Repository> repositories(String labId) {
        Map<Long, List<Push.Branch>> branches = new HashMap<>();
        database.forEach(
                "select repository, name, commit_id, submission, pushed_at, is_deleted, is_posted from github_branch where lab = ? order by name",
                row -> branches.computeIfAbsent(row.getLong(1), _ -> new ArrayList<>())
                        .add(new Push.Branch(
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                StoreDatabase.time(row.getLong(5)),
                                row.getInt(6) == 1,
                                row.getInt(7) == 1)),
                labId);
        return database.query(
                "select id, account, read_version, failure from github_repository where lab = ? order by id",
                row -> new Push.Repository(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        branches.getOrDefault(row.getLong(1), List.of())),
                labId);
    }

    /** A lab's pushes, oldest first. */
    public List<Push> all(String labId) {
        return database.query(
                """
                select repository, p.account, commit_id, pushed_at, sequence, submission, posted, is_recorded,
                    coalesce(pusher, '')
                from github_push p left join github_pusher using (lab, repository, commit_id, pushed_at)
                where lab = ? order by pushed_at, repository, sequence""",
                row -> new Push(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        Instant.ofEpochMilli(row.getLong(4)),
                        row.getInt(8) == 1,
                        row.getInt(5),
                        row.getString(6),
                        row.getString(9),
                        row.getString(7)),
                labId);
    }

    /**
     * Stores repositories and their pushes in one transaction. A known push gets what has been learned about it.
     *
     * @param rows one for each push, whether or not it is an attempt; those that no run has delivered form a new run
     */
    public void add(String labId, List<Push.Repository> repositories, List<Push> pushes, List<Submission> rows) {
        List<StoreDatabase.Batch> own = new ArrayList<>();
        repositories.forEach(one ->
                own.add(StoreDatabase.Batch.of("""
                insert into github_repository values (?, ?, ?, ?, ?)
                on conflict (lab, id) do update
                set account = excluded.account, read_version = excluded.read_version, failure = excluded.failure""", labId, one.id(), one.account(), one.readVersion(), one.failure())));
        pushes.forEach(one -> own.add(StoreDatabase.Batch.of(
                "insert into github_push values (?, ?, ?, ?, ?, ?, ?, '', ?) on conflict (lab, repository, commit_id, pushed_at)"
                        + " do update set sequence = excluded.sequence, is_recorded = excluded.is_recorded,"
                        + " submission = excluded.submission",
                labId,
                one.repository(),
                one.account(),
                one.commit(),
                one.pushedAt().toEpochMilli(),
                one.sequence(),
                one.submission(),
                one.isRecorded() ? 1 : 0)));
        pushes.stream()
                .filter(one -> !one.pusher().isEmpty())
                .forEach(one -> own.add(StoreDatabase.Batch.of(
                        "insert into github_pusher values (?, ?, ?, ?, ?, ?) on conflict do nothing",
                        labId,
                        one.repository(),
                        one.account(),
                        one.commit(),
                        one.pushedAt().toEpochMilli(),
                        one.pusher())));
        for (Push.Repository one : repositories) {
            own.add(StoreDatabase.Batch.of(
                    "delete from github_branch where lab = ? and repository = ?", labId, one.id()));
            one.branches()
                    .forEach(branch -> own.add(StoreDatabase.Batch.of(
                            "insert into github_branch values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                            labId,
                            one.id(),
                            one.account(),
                            branch.name(),
                            branch.commit(),
                            branch.submission(),
                            StoreDatabase.millis(branch.pushedAt()),
                            branch.isDeleted() ? 1 : 0,
                            branch.isPosted() ? 1 : 0)));
        }
        Set<Submission.Key> delivered = new HashSet<>(database.query(
                """
                select account, submission, submitted_at from delivery join run on run.id = delivery.run
                join run_source on run_source.run = run.id where lab = ? and role = 'PUSHES' and replaced_by = 0""",
                row -> new Submission.Key(row.getString(1), row.getString(2), StoreDatabase.time(row.getLong(3))),
                labId));
        List<Submission> fresh =
                rows.stream().filter(row -> !delivered.contains(row.key())).toList();
        List<Fact> accounts = repositories.stream()
                .flatMap(one -> Fact.of(Student.of(one.account())).stream())
                .toList();
        Reading reading =
                new Reading(Source.of(labId, Source.Role.PUSHES, "GitHub", Optional.empty()), accounts, fresh);
        database.append("run", number -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>();
            // A push that is read again with its tests gets another digest, which replaces the earlier attempt.
            pushes.forEach(one -> batches.add(StoreDatabase.Batch.of(
                    """
                    update delivery set replaced_by = ? where account = ? and submitted_at = ? and submission <> ?
                    and run in (select id from run where lab = ?) and submission in (
                        select submission from github_push where lab = ? and repository = ? and commit_id = ? and pushed_at = ?)""",
                    number,
                    one.account(),
                    one.pushedAt().toEpochMilli(),
                    one.submission(),
                    labId,
                    labId,
                    one.repository(),
                    one.commit(),
                    one.pushedAt().toEpochMilli())));
            batches.addAll(own);
            batches.addAll(Readings.standalone(number, 0, reading));
            return batches;
        });
    }

    /** Records that a branch's commit has its status. */
    public void recordPosted(String labId, long repository, Push.Branch branch) {
        database.update(
                "update github_branch set is_posted = 1 where lab = ? and repository = ? and commit_id = ?",
                labId,
                repository,
                branch.commit());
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
